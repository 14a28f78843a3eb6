#include "cli/slides_request.h"

#include <QString>

#include <cstdlib>

namespace halab::app {

int requestSlides(const SlidesRequest& request)
{
    ::setenv("QT_QPA_PLATFORM", "offscreen", 1);
    ::setenv("QT_LOGGING_RULES", "default.warning=false", 0); // Qt warns if a machine has no desktop session
    const auto& lab = request.lab;
    return openWindow(
        {"slides", lab.labFolder, lab.runtime, lab.timing, std::to_string(lab.seed), request.language, request.path});
}

Result<SlidesRequest> parseSlidesArguments(const Arguments& arguments)
{
    constexpr std::size_t argumentCount = 6;
    if (arguments.size() != argumentCount)
        return fail(ErrorKind::InvalidInput, "use halab run LAB --slides=FILE");
    return SlidesRequest{.lab = {.labFolder = arguments[0],
                             .runtime = arguments[1],
                             .timing = arguments[2],
                             .seed = QString::fromStdString(arguments[3]).toULongLong()},
        .language = arguments[4],
        .path = arguments[5]};
}

} // namespace halab::app
