#pragma once

// What clients post, checked in the order in which the original's generated code checks it.

#include "alertmanager/alert.h"
#include "alertmanager/api/answers.h"
#include "alertmanager/state.pb.h"
#include "alertmanager/traits.h"
#include "base/time.h"
#include "model/labels.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager::api {

struct PostableAlert {
    model::Labels labels;
    bool labelsGiven = true;
    Annotations annotations;
    bool annotationsGiven = true;
    ZonedTime startsAt, endsAt; ///< zero where not given
    std::string generatorUrl;
};

/// The body of POST /alerts. `traits`: whose complaints are wanted.
Checked<std::vector<PostableAlert>> readAlerts(std::string_view text, const Traits& traits);

/// The body of POST /silences. Nothing is checked but its shape. `annotationsGiven`: whether it says anything of them,
/// which clients before 0.32 do not.
Checked<pb::Silence> readSilence(std::string_view text, const Traits& traits, bool* annotationsGiven = nullptr);

/// Go's url.ParseRequestURI takes it.
bool isRequestUri(std::string_view text);

} // namespace halab::alertmanager::api
