#pragma once

// The form of an inhibit rule: which alerts mute which others, and the labels that both must share.

#include "alertmanager/config/config.h"

#include <string>

namespace halab::lab {

/// Returns the rule's DesignPart::name, such as `severity="critical" → severity="warning" (instance)`.
std::string nameOfInhibition(const alertmanager::InhibitRuleConfig& rule);

} // namespace halab::lab
