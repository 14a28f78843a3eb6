// Entry point of `halab [LAB]`: parses the flags and runs the GUI.

#include "gui/shell/run_window.h"

#include "base/flags.h"
#include "cli/lab_play.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/labs/lab_opening.h"
#include "common/language.h"
#include "common/link_file.h"
#include "common/talk/talk.h"
#include "common/terminal.h"
#include "gui/kit/platform/packing.h"
#include "gui/kit/platform/running.h"
#include "gui/kit/theme/theme.h"
#include "gui/shell/clusters/design_drafts.h"
#include "gui/shell/history/navigation.h"
#include "gui/shell/main_window.h"
#include "gui/shell/opening/file_opener.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/shell/opening/packed_course.h"
#include "gui/shell/presentation_launcher.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_geometry.h"
#include "gui/views/accessibility/accessibility_menu.h"
#include "lab/session.h"

#include <QApplication>
#include <QBoxLayout>
#include <QFileInfo>
#include <QIcon>
#include <QSettings>

#include <algorithm>
#include <clocale>
#include <memory>
#include <utility>

namespace halab::app {

int runWindow(const Arguments& arguments)
{
    std::vector<std::string> labs;
    std::string timing,
        theme = QSettings(QStringLiteral("halab"), QStringLiteral("halab"))
                    .value(QStringLiteral("theme"), QStringLiteral("system"))
                    .toString()
                    .toStdString();
    std::string classAddress;
    double speed = 1;
    std::string language = "system";
    Flags flags("halab", "HA Lab: learn how Prometheus and Alertmanager stay available.");
    flags.choice("language", language, languageCodes(),
        "Language of the window and of the labs. Default: HALAB_LANGUAGE, the window's menu, or your system.");
    flags.string("timing", timing, "Timing of the lab: workshop or classroom.");
    flags.number("speed", speed, lab::speedMin, lab::speedMax, "Speed of lab time, 0.1 to 50.");
    flags.choice("theme", theme, {"system", "light", "dark", "projector"}, "Colours of the window.");
    flags.string("class", classAddress, "Join the class at this address or with this code.");
    long long seed = 0;
    flags.integer("seed", seed, 0, lab::seedMax, "Seed for random choices in LAB, and the number of an incident.");
    bool presents = false;
    flags.boolean("present", presents,
        "Present LAB on the whole screen. A track, such as half-day, or several labs make one talk.");
    lab::SessionOptions options;
    flags.choice("runtime", options.runtime, {"loopback", "simulated", "binaries"},
        "Where labs run: on real sockets, in virtual time, or as the real programs.");
    LabAccessFlags opening;
    opening.registerFlags(flags);
    flags.arguments("LAB", labs,
        "The lab to open: its name, such as silence-sync, or its folder. You can also give your own files (a "
        "compose.yaml, an "
        "alertmanager.yml, a folder with configurations). Then their cluster starts. Or a link from Copy a link, or "
        "its file.");
    addLabCompletions(flags, labs);
    if (const auto code = parseOrPrintUsage("halab", flags, arguments))
        return terminal::finish(*code);
    const auto pathExists = [](const std::string& path) { return QFileInfo::exists(QString::fromStdString(path)); };
    if (presents && labs.empty())
        return reportCommandError("halab", "--present needs a lab or a track, try --help");
    if (!presents && labs.size() > 1 && !std::ranges::all_of(labs, pathExists))
        return reportCommandError("halab", "only one lab can be opened at a time");

    if (!hasDisplay())
        return reportCommandError("halab",
            "no display found; to play a lab on the command line, use `halab run LAB`\n"
            "halab run 1         play the first exercise\n"
            "halab labs          list the labs\n"
            "halab check FOLDER  check your own files\n"
            "halab --help        show all commands",
            1);

    auto application = makeApplication();
    std::setlocale(LC_NUMERIC, "C"); // Qt set the user's locale, but Prometheus formats have no decimal comma
    QApplication::setOrganizationName(QStringLiteral("halab"));
    QApplication::setApplicationName(QStringLiteral("halab"));
    QApplication::setApplicationDisplayName(QStringLiteral("HA Lab"));
    QApplication::setApplicationVersion(QStringLiteral(HALAB_VERSION));
    QGuiApplication::setDesktopFileName(QStringLiteral("io.github.halab.HALab"));
    auto addressBar = makeAddressBar();
    const auto urlParameters =
        addressBar ? parseUrlParameters(addressBar->current().query, languageChoices()) : UrlParameters();
    if (!urlParameters.theme.isEmpty())
        theme = urlParameters.theme.toStdString();
    if (classAddress.empty())
        classAddress = urlParameters.classAddress.toStdString();
    applyLanguage(
        resolveLanguage(urlParameters.language.isEmpty() ? QString::fromStdString(language) : urlParameters.language));
    const auto talk = presents ? planNamedTalk(labs, timing) : Result<Talk>();
    if (!talk)
        return reportCommandError("halab", talk.error().toString());
    QIcon icon;
    for (const int size : {16, 32, 48, 128, 256})
        icon.addFile(QStringLiteral(":/icons/%1.png").arg(size));
    QApplication::setWindowIcon(icon);
    Theme::instance().apply(theme == "dark" ? Theme::Mode::Dark
            : theme == "light"              ? Theme::Mode::Light
            : theme == "projector"          ? Theme::Mode::Projector
                                            : Theme::Mode::System);
    applySavedAccessibility();
    Theme::instance().setTextScale(QSettings().value(QStringLiteral("textSize"), 100).toDouble() / 100);
    quitOnSignals();
    auto ownedWindow = std::make_unique<MainWindow>(QString::fromStdString(labsFolder()));
    auto& window = *ownedWindow;
    if (presents)
        options.speed = speed;
    if (!urlParameters.speed.isEmpty())
        options.speed = urlParameters.speed.toDouble();
    opening.applyTo(options);
    options.part = lab::LabPart::Short;
    window.labOpener().setOptions(options);
    showPackedCourse(window, packedCourse());
    if (!addressBar)
        qobject_cast<QBoxLayout*>(window.centralWidget()->layout())
            ->insertWidget(0,
                new DesignDrafts(window.controller(), *window.labPage(), window.labOpener(), window.centralWidget()));
    restoreWindowGeometry(window);
    showMainWindow(window);
    if (presents) {
        window.teaching().presentations().present(*talk);
    } else if (const auto link = labs.size() == 1 ? linkFromArgument(labs.front()) : std::nullopt) {
        window.links().open(QString::fromStdString(*link));
    } else if (!labs.empty()) {
        const auto lab = QString::fromStdString(labs.front());
        const auto folder = findLab(labs.front());
        const LabOpener::OpenOptions overrides{
            .timing = QString::fromStdString(timing), .speed = speed, .seed = std::uint64_t(seed)};
        if (labs.size() > 1 || (!folder && pathExists(labs.front()))) {
            QStringList paths;
            for (const auto& path : labs)
                paths << QFileInfo(QString::fromStdString(path)).absoluteFilePath();
            window.fileOpener().open(paths);
        } else if (folder && !isBuiltInLab(*folder))
            window.labOpener().openFolder(QString::fromStdString(*folder), overrides);
        else
            window.labOpener().open(folder ? QFileInfo(QString::fromStdString(*folder)).fileName() : lab, overrides);
    }
    if (addressBar) {
        const auto* navigation = new Navigation(
            window, std::move(addressBar), [&window](const QString& link) { window.links().open(link); });
        askBeforeLeaving([navigation] { return navigation->shouldConfirmLeave(); });
    }
    if (!classAddress.empty())
        window.teaching().joinClass(QString::fromStdString(classAddress));
    return runApplication(std::move(application), std::move(ownedWindow));
}

} // namespace halab::app
