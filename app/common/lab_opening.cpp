#include "common/lab_opening.h"

#include "base/visible.h"
#include "common/data_folder.h"
#include "common/open_cluster.h"
#include "common/own_labs.h"
#include "common/terminal.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/loading/opening.h"

#include <QFileInfo>

#include <vector>

namespace halab::app {

namespace lab_opening_detail {

/// Returns one line of the notice, or an empty string if there are no items.
std::string lineOf(const std::string& verb, const std::vector<std::string>& things)
{
    static constexpr std::size_t shownMax = 20;
    std::string line;
    for (std::size_t i = 0; i < things.size() && i < shownMax; ++i)
        line += (i == 0 ? "" : ", ") + visibleLine(things[i]);
    if (things.size() > shownMax)
        line += " and " + std::to_string(things.size() - shownMax) + " more";
    return line.empty() ? line : "  " + verb + std::string(14 - verb.size(), ' ') + line + "\n";
}

} // namespace lab_opening_detail

void OpeningFlags::bindTo(Flags& flags)
{
    flags.choice("allow-network", m_network, {"lab", "loopback", "all"},
        "What the nodes may connect to: only each other (lab), also other programs on this machine (loopback), or "
        "every address (all).");
    flags.boolean("open-to-pages", m_openToPages,
        "Let web pages from any site send requests to the nodes, as the real programs do. Without this flag, only "
        "pages of this machine and of the lab can.");
    flags.strings("binaries", m_binaries,
        "For --runtime=binaries: a folder with prometheus and alertmanager, looked into before the PATH (repeatable).");
}

void OpeningFlags::applyTo(lab::SessionOptions& options) const
{
    options.reach = m_network == "all" ? Reach::All : m_network == "loopback" ? Reach::Loopback : Reach::Lab;
    options.openToPages = m_openToPages;
    options.binaries = m_binaries;
}

bool isProgramsOwn(const std::string& folder)
{
    const auto own = QFileInfo(QString::fromStdString(labsFolder())).canonicalFilePath();
    const auto real = QFileInfo(QString::fromStdString(folder)).canonicalFilePath();
    return !own.isEmpty() && QFileInfo(real).path() == own;
}

void announceOpening(const lab::SessionOptions& options)
{
    namespace detail = lab_opening_detail;
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), options.labFolder, options.timing);
    if (!exercise)
        return;
    const auto opening = lab::openingOf(*exercise);
    const bool isOwn = isProgramsOwn(options.labFolder) || isWrittenCluster(options.labFolder) ||
        isOwnLab(QString::fromStdString(options.labFolder));
    if (isOwn && opening.outside.empty())
        return;
    auto page = "The lab " + exercise->id +
        (isOwn ? "" : " did not come with HA Lab: " + visibleLine(options.labFolder)) + "\n" +
        detail::lineOf("starts", opening.nodes) + detail::lineOf("publishes", opening.ports) +
        detail::lineOf("reads", opening.files) + detail::lineOf("refers to", opening.outside);
    if (opening.wanted > options.reach)
        page += "                Its nodes cannot connect to these addresses. Add --allow-network=" +
            std::string(opening.wanted == Reach::All ? "all" : "loopback") + " to allow it.\n";
    terminal::errorPage(page);
}

} // namespace halab::app
