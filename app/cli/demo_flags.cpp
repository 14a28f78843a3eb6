#include "cli/demo_flags.h"

#include "cli/commands.h"
#include "cli/demo_printer.h"
#include "cli/lab_play.h"
#include "cli/slides_request.h"
#include "common/command_line.h"
#include "common/labs/lab_opening.h"
#include "common/output/output_file.h"

#include <QString>

namespace halab::app {

namespace {

int presentInWindow(
    const std::vector<std::string>& names, const lab::SessionOptions& options, const std::string& language)
{
    Arguments arguments{"--present", "--language=" + language, "--runtime=" + options.runtime,
        "--speed=" + QString::number(options.speed).toStdString()};
    if (!options.timing.empty())
        arguments.push_back("--timing=" + options.timing);
    if (options.reach != Reach::Lab)
        arguments.emplace_back(options.reach == Reach::All ? "--allow-network=all" : "--allow-network=loopback");
    if (options.openToPages)
        arguments.emplace_back("--open-to-pages");
    for (const auto& folder : options.binaries)
        arguments.push_back("--binaries=" + folder);
    arguments.append_range(names);
    return openWindow(arguments);
}

} // namespace

void DemoFlags::registerFlags(Flags& flags)
{
    flags.boolean(
        "demo", m_narrates, "Let the exercise play itself, and narrate its scenes as a projector shows them.");
    flags.string("slides", m_slidesPath,
        "Write the scenes of the demo to this PDF file, one on each page. They come from a run of their own, in "
        "simulated time.");
    flags.boolean("notes", m_hasNotes, "With --slides: print the speaker's notes below each slide.");
    flags.boolean(
        "present", m_presents, "Show the demo on the whole screen or a projector. Space goes to the next scene.");
}

Status DemoFlags::validate(const std::vector<std::string>& inputs, const lab::SessionOptions& options) const
{
    if (m_hasNotes && m_slidesPath.empty())
        return fail(ErrorKind::InvalidInput, "--notes needs --slides=FILE");
    if (m_presents && (m_narrates || !m_slidesPath.empty() || options.seed != 0))
        return fail(ErrorKind::InvalidInput, "use --present without --demo, --slides and --seed");
    return m_slidesPath.empty() ? Status() : checkOutputFile(m_slidesPath, OutputKind::Pdf, inputs);
}

int DemoFlags::run(const std::vector<std::string>& names, const lab::SessionOptions& options,
    const std::string& language, bool skipsIdleTime) const
{
    const auto talk = planNamedTalk(names, options.timing);
    if (!talk)
        return reportCommandError("halab run", talk.error().toString());
    if (m_presents)
        return presentInWindow(names, options, language);
    for (const auto& part : talk->parts) {
        auto labOptions = options;
        labOptions.labFolder = part.labFolder;
        labOptions.timing = part.timing;
        if (!part.labFolder.empty())
            printLabAccessNotice(labOptions);
    }
    if (m_narrates) {
        watchInterrupt();
        if (const int code = printTalk(*talk, options, skipsIdleTime); code != exitPass || m_slidesPath.empty())
            return code;
    }
    return requestSlides(
        {.names = names, .lab = options, .language = language, .path = m_slidesPath, .hasNotes = m_hasNotes});
}

} // namespace halab::app
