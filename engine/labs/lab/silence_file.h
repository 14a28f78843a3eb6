#pragma once

// Backs up and restores silences, in case all Alertmanagers lose them. Uses the format that `amtool silence query -o
// json` writes and `amtool silence import` reads.

#include "base/result.h"
#include "host/http/message.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

inline constexpr std::size_t silenceFileBytesMax = 4 << 20;
inline constexpr std::size_t silencesInFileMax = 1000;

/// Appended to an Alertmanager's name in a “ui.opened” event, to record that its silences were saved to a file.
inline constexpr char silencesSavedSuffix[] = "/silences/saved";

/// Converts a response of /api/v2/silences into the JSON content of a silence export file. Omits expired silences.
Result<std::string> exportSilences(std::string_view responseBody);

/// Returns the number of silences in the file's content, or a user-facing error if it is invalid.
Result<std::size_t> countSilences(std::string_view file);

struct SilenceImportResult {
    std::size_t acceptedCount = 0;
    std::vector<std::string> rejections; ///< Alertmanager's error message for each rejected silence.
};

/// Sends a request to an Alertmanager, and passes the response to the callback.
using AlertmanagerRequestSender = std::function<void(http::Request, std::function<void(Result<http::Response>)>)>;
using SilenceImportCallback = std::function<void(Result<SilenceImportResult>)>;

/// Posts the silences one at a time, as amtool does: with their old ID if the Alertmanager still knows it, otherwise as
/// new ones. `done` gets an error if the file is invalid or the Alertmanager does not respond.
void importSilences(
    const AlertmanagerRequestSender& sendRequest, std::string_view file, const SilenceImportCallback& done);

} // namespace halab::lab
