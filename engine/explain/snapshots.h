#pragma once

#include "base/result.h"
#include "explain/record.h"

#include <string>
#include <string_view>

namespace halab::explain {

/// Adds what a snapshot holds. Errors: those of an Alertmanager that starts with it.
Status readNotificationLog(std::string_view bytes, const std::string& member, const std::string& file, Record& record);
Status readSilences(std::string_view bytes, Record& record);
/// The same of what GET /api/v2/silences or `amtool silence query -o json` gives. False for any other text.
bool readSilenceList(std::string_view text, Record& record);

} // namespace halab::explain
