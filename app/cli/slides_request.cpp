#include "cli/slides_request.h"

#include <QString>

#include <cstdlib>

namespace halab::app {

int requestSlides(const SlidesRequest& request)
{
    ::setenv("QT_QPA_PLATFORM", "offscreen", 1);
    ::setenv("QT_LOGGING_RULES", "default.warning=false", 0); // Qt warns if a machine has no desktop session
    const auto& lab = request.lab;
    Arguments arguments{"slides", request.hasNotes ? "notes" : "", lab.runtime, lab.timing, std::to_string(lab.seed),
        request.language, request.path, std::string(labPartName(lab.part))};
    arguments.append_range(request.names);
    return openWindow(arguments);
}

Result<SlidesRequest> parseSlidesArguments(const Arguments& arguments)
{
    constexpr int optionCount = 7;
    if (arguments.size() <= optionCount)
        return fail(ErrorKind::InvalidInput, "use halab run LAB --slides=FILE");
    return SlidesRequest{.names = {arguments.begin() + optionCount, arguments.end()},
        .lab = {.runtime = arguments[1],
            .timing = arguments[2],
            .seed = QString::fromStdString(arguments[3]).toULongLong(),
            .part = lab::labPartNamed(arguments[6])},
        .language = arguments[4],
        .path = arguments[5],
        .hasNotes = !arguments[0].empty()};
}

} // namespace halab::app
