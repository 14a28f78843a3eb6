#include "common/labs/lab_opening.h"

#include "base/display_escape.h"
#include "common/data_folder.h"
#include "common/labs/user_labs.h"
#include "common/open_cluster.h"
#include "common/terminal.h"
#include "host/world.h"
#include "lab/loading/lab_footprint.h"
#include "lab/loading/loader.h"

#include <QFileInfo>

#include <vector>

namespace halab::app {

namespace {

/// Formats one line of the notice about what a lab accesses: `verb`, such as "reads", followed by `items`. Returns an
/// empty string if there are no items.
std::string formatNoticeLine(const std::string& verb, const std::vector<std::string>& items)
{
    static constexpr std::size_t shownMax = 20;
    std::string line;
    for (std::size_t i = 0; i < items.size() && i < shownMax; ++i)
        line += (i == 0 ? "" : ", ") + escapeLineForDisplay(items[i]);
    if (items.size() > shownMax)
        line += " and " + std::to_string(items.size() - shownMax) + " more";
    return line.empty() ? line : "  " + verb + std::string(14 - verb.size(), ' ') + line + "\n";
}

} // namespace

void LabAccessFlags::registerFlags(Flags& flags)
{
    flags.choice("allow-network", m_allowedNetwork, {"lab", "loopback", "all"},
        "What the nodes may connect to: only each other (lab), also other programs on this machine (loopback), or "
        "every address (all).");
    flags.boolean("open-to-pages", m_openToPages,
        "Let web pages from any site send requests to the nodes, as the real programs do. Without this flag, only "
        "pages of this machine and of the lab can.");
    flags.strings("binaries", m_binaryFolders,
        "For --runtime=binaries: a folder with prometheus and alertmanager, looked into before the PATH (repeatable).");
}

void LabAccessFlags::applyTo(lab::SessionOptions& options) const
{
    options.reach = m_allowedNetwork == "all" ? Reach::All
        : m_allowedNetwork == "loopback"      ? Reach::Loopback
                                              : Reach::Lab;
    options.openToPages = m_openToPages;
    options.binaries = m_binaryFolders;
}

bool isBuiltInLab(const std::string& folder)
{
    const auto builtInFolder = QFileInfo(QString::fromStdString(labsFolder())).canonicalFilePath();
    const auto canonical = QFileInfo(QString::fromStdString(folder)).canonicalFilePath();
    return !builtInFolder.isEmpty() && QFileInfo(canonical).path() == builtInFolder;
}

void printLabAccessNotice(const lab::SessionOptions& options)
{
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), options.labFolder, options.timing);
    if (!exercise)
        return;
    const auto opening = lab::footprintOf(*exercise);
    const bool isTrusted = isBuiltInLab(options.labFolder) || isGeneratedCluster(options.labFolder) ||
        isUserLab(QString::fromStdString(options.labFolder));
    if (isTrusted && opening.externalAddresses.empty())
        return;
    auto notice = "The lab " + exercise->id +
        (isTrusted ? "" : " did not come with HA Lab: " + escapeLineForDisplay(options.labFolder)) + "\n" +
        formatNoticeLine("starts", opening.nodes) + formatNoticeLine("publishes", opening.ports) +
        formatNoticeLine("reads", opening.files) + formatNoticeLine("refers to", opening.externalAddresses);
    if (opening.requiredReach > options.reach)
        notice += "                Its nodes cannot connect to these addresses. Add --allow-network=" +
            std::string(opening.requiredReach == Reach::All ? "all" : "loopback") + " to allow it.\n";
    terminal::errorPage(notice);
}

} // namespace halab::app
