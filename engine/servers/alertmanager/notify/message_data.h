#pragma once

// What a message says about a group (template.Data of the original), and its JSON.

#include "alertmanager/alert.h"
#include "alertmanager/notify/notifier.h"

#include <string>
#include <string_view>

namespace halab::alertmanager {

/// Labels or annotations that all alerts have with the same value.
Annotations commonLabels(const Alerts& alerts);
Annotations commonAnnotations(const Alerts& alerts);

/// Go's regexp.QuoteMeta: the receiver's name stands like that in every message.
std::string quoteMeta(std::string_view text);

/// How a webhook's body is written.
struct WebhookForm {
    std::size_t maxAlerts = 0; ///< the message is about so many; 0 = all
    std::size_t listed = static_cast<std::size_t>(-1); ///< of which so many stand in it
    std::string_view version = "4"; ///< what it says of itself
    const Traits& traits;
};

/// The webhook's body, to the byte (spec §4.7). `now` decides who is resolved.
std::string webhookBody(const MessageContext& context, const Alerts& alerts, const WebhookForm& form, Time now);

} // namespace halab::alertmanager
