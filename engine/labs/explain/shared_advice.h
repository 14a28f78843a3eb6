#pragma once

// The advice for causes that `halab check` finds in files, and `halab explain` and the drill in notifications. The
// texts are untranslated.

#include "base/i18n.h"

namespace halab::explain::advice {

inline constexpr const char* lengthenGroupInterval =
    I18n::trNoop("Make group_interval longer than the last Alertmanager waits. It waits one "
                 "--cluster.peer-timeout for each Alertmanager before it.");

inline constexpr const char* mergeIntegrations =
    I18n::trNoop("If they reach the same people, keep only one of them. In YAML, each dash starts a new integration.");

} // namespace halab::explain::advice
