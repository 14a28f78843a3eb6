// halab pack: writes the web build with a chosen list of exercises, as a folder for a web server or as a SCORM package.

#include "base/display_escape.h"
#include "base/flags.h"
#include "cli/commands.h"
#include "cli/teach/lint.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/labs/course_pack.h"
#include "common/labs/lab_opening.h"
#include "common/labs/user_labs.h"
#include "common/output/output_folder.h"
#include "common/terminal.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char packDescription[] =
    "Writes HA Lab's web app with only the exercises that you name, in this order. Your own labs can be among them. "
    "The result is a folder for any web server, or with --scorm a SCORM 1.2 package for a learning platform. Exit "
    "code: 0 written, 1 not written, 2 wrong use.";

/// Returns a message if the arguments are invalid, otherwise an empty string.
std::string findPackUsageError(const CoursePack& pack, const std::vector<std::string>& names, const std::string& output)
{
    if (names.empty())
        return "name the labs to pack";
    if (names.size() > CoursePack::labsMax)
        return "at most " + std::to_string(CoursePack::labsMax) + " labs can be packed";
    if (output.empty())
        return pack.isScorm ? "--output=FILE.zip is needed" : "--output=FOLDER is needed";
    if (QString::fromStdString(output).endsWith(u".zip", Qt::CaseInsensitive) != pack.isScorm)
        return pack.isScorm ? "with --scorm, --output must end with .zip" : "--output names a .zip, so add --scorm";
    if (escapeLineForDisplay(pack.title) != pack.title ||
        std::size_t(QString::fromStdString(pack.title).size()) > CoursePack::titleLengthMax)
        return "--title must be one line of at most " + std::to_string(CoursePack::titleLengthMax) + " letters";
    return {};
}

/// Loads a lab for packing. For a user's own lab, prints its lint diagnostics and the places of its secrets.
Result<CoursePack::Lab> readLabForPack(const Disk& disk, const std::string& name)
{
    const auto folder = findLab(name);
    HALAB_TRY(folder);
    const auto path = QDir::cleanPath(QString::fromStdString(*folder));
    if (isBuiltInLab(*folder))
        return CoursePack::Lab{.name = QFileInfo(path).fileName().toStdString()};
    if (!lintLab(disk, *folder))
        return fail(ErrorKind::InvalidInput, name + " has errors, so nothing was written");
    if (lab::summarizeExercise(disk, *folder).isCluster)
        return fail(ErrorKind::InvalidInput, name + " is a cluster without steps. Only exercises can be packed");
    const auto bundle = lab::LabBundle::read(disk, *folder);
    HALAB_TRY(bundle);
    std::vector<std::string> removals;
    const auto published = bundle->forStudents(&removals);
    HALAB_TRY(published);
    for (const std::string& removal : removals)
        terminal::line("Left out a secret of " + name + ": " + removal);
    return CoursePack::Lab{.name = userLabId(path).section(u'.', 1).toStdString(), .bundle = *published};
}

/// Returns true if `output` looks like a result of `halab pack`: it contains the pack's file list. In a zip, that list
/// must be the first entry.
bool isExistingPack(const Disk& disk, const std::string& output, bool isZip)
{
    constexpr std::size_t firstNameOffset = 30; // Where the name of a zip's first entry starts.
    return isZip ? disk.readRange(output, firstNameOffset, packListName.size()).value_or("") == packListName
                 : disk.exists(output + "/" + std::string(packListName));
}

/// Fails unless `output` is missing, an empty folder, or an existing pack that may be replaced.
Status checkPackOutput(const Disk& disk, const std::string& output, bool isZip, bool mayReplace)
{
    const QFileInfo outputInfo(QString::fromStdString(output));
    const auto allEntries = QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;
    if (outputInfo.exists() ? !isZip && outputInfo.isDir() && QDir(outputInfo.filePath()).isEmpty(allEntries)
                            : !outputInfo.isSymLink())
        return {};
    if (!isExistingPack(disk, output, isZip))
        return fail(ErrorKind::InvalidInput,
            output + " is there already, and halab pack has not written it. Choose " +
                (isZip ? "another name" : "a new or empty folder"));
    if (!mayReplace)
        return fail(ErrorKind::InvalidInput, output + " holds an earlier pack; add --replace to overwrite it");
    return {};
}

/// Writes `files` into the folder `output` and removes the obsolete files of a previous pack. Leaves unrelated files
/// alone.
Status writePackFolder(const Disk& disk, const std::string& output, const std::vector<ZipEntry>& files)
{
    const QDir folder(QString::fromStdString(output));
    const auto previousList = QString::fromStdString(disk.read(output + "/" + std::string(packListName)).value_or(""));
    FileChanges changes;
    for (const auto& name : folder.entryList(QDir::Files))
        if (previousList.split(u'\n').contains(name))
            changes.files[name.toStdString()] = {std::nullopt};
    for (const auto& file : files)
        changes.files[file.name] = {file.bytes};
    const auto edits = writeOutputFolder(output, changes);
    HALAB_TRY(edits);
    for (const auto& line : describePreservedEdits(*edits, output))
        terminal::line(line);
    return {};
}

Status writePack(const std::string& output, CoursePack pack, const std::vector<std::string>& names,
    const std::string& pageFolder, bool mayReplace)
{
    if (pageFolder.empty())
        return fail(ErrorKind::NotFound,
            "this installation has no web app. Unpack halab-VERSION-web.zip of this release, or run web/build.sh "
            "in the source of HA Lab. Then name its folder with --folder");
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    HALAB_TRY(recoverInterruptedWrite(output));
    HALAB_TRY(checkPackOutput(disk, output, pack.isScorm, mayReplace));
    for (const auto& name : names) {
        auto lab = readLabForPack(disk, name);
        HALAB_TRY(lab);
        if (std::ranges::contains(pack.labs, lab->name, &CoursePack::Lab::name))
            return fail(ErrorKind::InvalidInput,
                "two labs are called " + lab->name + ". Name each lab once, or rename one of the folders");
        pack.labs.push_back(std::move(*lab));
    }
    const auto files = buildPackFiles(pack, disk, pageFolder);
    HALAB_TRY(files);
    HALAB_TRY(pack.isScorm ? disk.replace(output, makeZipArchive(*files)) : writePackFolder(disk, output, *files));
    terminal::line("Wrote " + output + " with these exercises:");
    for (const auto& lab : pack.labs)
        terminal::line("  " + lab.name + (lab.bundle ? " (your own)" : ""));
    terminal::line(pack.isScorm ? "Upload it to your learning platform as a SCORM 1.2 package, and try it as a learner."
                                : "Copy the folder to a web server. To try it here: halab serve --folder " + output);
    return {};
}

} // namespace

int packPage(const Arguments& arguments)
{
    CoursePack pack;
    std::vector<std::string> names;
    std::string output, pageFolder;
    bool mayReplace = false;
    Flags flags("halab pack", packDescription);
    flags.string("output", output, "The folder to write, which must be new or empty. With --scorm, the .zip file.");
    flags.boolean("scorm", pack.isScorm, "Write a SCORM 1.2 package, which reports progress and points.");
    flags.string("title", pack.title, "The title of the course, on its start page and in a learning platform.");
    flags.boolean("replace", mayReplace, "Overwrite an earlier pack. Nothing else is ever overwritten.");
    flags.string("folder", pageFolder, "Folder with the web app. Default: the one that came with HA Lab.");
    flags.arguments("LAB", names, "Names of labs, or the folders of your own.");
    addLabCompletions(flags, names);
    if (const auto code = parseOrPrintUsage("halab pack", flags, arguments))
        return *code;
    if (const auto usageError = findPackUsageError(pack, names, output); !usageError.empty())
        return reportCommandError("halab pack", usageError + ", try --help");
    const auto packed = writePack(output, pack, names, pageFolder.empty() ? webFolder() : pageFolder, mayReplace);
    return packed ? 0 : reportCommandError("halab pack", packed.error().toString(), 1);
}

} // namespace halab::app
