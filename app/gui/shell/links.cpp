#include "gui/shell/links.h"

#include "common/report_file.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/sharing/link_strip.h"
#include "gui/operate/sharing/paste_dialog.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_drill.h"
#include "gui/shell/lab_opener.h"
#include "gui/shell/run_files.h"
#include "gui/shell/temporary_folder.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/recordings/recording_page.h"
#include "share/link_lab.h"
#include "share/link_text.h"
#include "share/link_words.h"

#include <utility>

namespace halab::app {

Links::Links(
    LabController& controller, WindowPages& pages, LabOpener& labs, RunFiles& runs, LabDrill& drill, QString labsFolder)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_labs(labs)
    , m_runs(runs)
    , m_drill(drill)
    , m_labsFolder(std::move(labsFolder))
    , m_strip(new LinkStrip(pages.window()))
{
    connect(&pages, &WindowPages::moved, this, &Links::showStrip);
    connect(pages.cluster(), &ClusterPage::linkWanted, this, &Links::open);
    connect(&drill, &LabDrill::linkWanted, this, &Links::copy);
    connect(&runs, &RunFiles::linkGoesOn, this,
        [this](Duration at) { showLab(m_finding, lab::journal::Place::endOf(at)); });
    connect(m_strip, &LinkStrip::canceled, this, [this] { setOpening(false); });
    connect(m_strip, &LinkStrip::dismissed, this, [this] {
        if (auto* opened = shown())
            opened->isDismissed = true;
        showStrip();
    });
}

void Links::choose()
{
    askForLink(m_pages.window(), [this](const QString& text) { open(text); });
}

/// The link is first replayed in the background, with resource limits. The current lab keeps running until that has
/// succeeded.
void Links::open(const QString& text)
{
    setOpening(false);
    const auto fragment = links::fragmentIn(text.toStdString());
    const auto link = fragment.and_then(links::readLink);
    if (!link)
        return tell(m_pages.window(), shownLine(link.error().message));
    setOpening(true);
    m_work.begin(
        links::LinkPlayer(*link, m_labsFolder.toStdString()), [this](int percent) { m_strip->showProgress(percent); },
        [this, fragment = QString::fromStdString(*fragment), link = *link](const Result<links::Arrival>& arrival) {
            if (arrival)
                arrive({.fragment = fragment, .link = link, .arrival = *arrival});
            else
                tell(m_pages.window(), shownText(arrival.error().toString()));
            setOpening(false);
        });
}

void Links::setOpening(bool isUnderWay)
{
    m_isOpening = isUnderWay;
    if (isUnderWay)
        m_strip->showProgress(0);
    else
        m_work.drop();
    showStrip();
    Q_EMIT opening(isUnderWay);
}

void Links::arrive(Opened opened)
{
    auto folder = TemporaryFolder::make();
    if (!folder)
        return tell(m_pages.window(), shownText(folder.error().toString()));
    opened.folder = std::move(*folder);
    if (opened.link.kind == links::Kind::Finding)
        showFinding(opened);
    else
        showLab(opened, opened.arrival.place);
}

void Links::showLab(const Opened& opened, const lab::journal::Place& until)
{
    const auto folder = links::layOut(opened.arrival.lab, opened.folder->path().toStdString());
    if (!folder)
        return tell(m_pages.window(), shownText(folder.error().toString()));
    m_labs.leaveLab([this, opened, until, folder = QString::fromStdString(*folder)] {
        const auto& arrival = opened.arrival;
        const bool runsOn = opened.link.kind == links::Kind::Step || opened.link.kind == links::Kind::Cluster;
        m_lab = opened;
        m_labs.openLinked(folder, arrival.journal,
            {.page = arrival.lab.isCluster ? Location::cluster : Location::ownLab, .link = opened.fragment});
        m_controller.openAgain(arrival.journal, until,
            runsOn ? QString() : tr("The link leads to this moment. Look around, or press “Continue”."));
        if (runsOn)
            m_controller.setPaused(false);
    });
}

void Links::showFinding(const Opened& opened)
{
    const QString path = opened.folder->path() + QStringLiteral("/finding.halab");
    if (const auto written = writeReportFile(path.toStdString(), opened.arrival.recording); !written)
        return tell(m_pages.window(), shownText(written.error().toString()));
    m_finding = opened;
    m_runs.open(path, opened.fragment);
    if (auto* page = m_runs.page(); page->path() == path)
        page->showFinding(opened.link.finding, tr("What the link says"));
}

Links::Opened* Links::shown()
{
    const auto front = m_pages.trail().back().link;
    if (m_pages.isFront() && !front.isEmpty())
        return &m_finding;
    const bool isElse = m_pages.isFront() && !m_drill.isShown(); // a recording or a live cluster
    return isElse || m_pages.location().link.isEmpty() ? nullptr : &m_lab;
}

void Links::showStrip()
{
    if (m_isOpening)
        return;
    const auto* opened = shown();
    if (!opened)
        return m_strip->hide();
    const auto& link = opened->link;
    const bool isSame = opened->arrival.digest == link.digest, isClaim = link.kind == links::Kind::Finding;
    auto details = shownLine(links::verdictOn(link, opened->arrival.digest));
    if (isClaim)
        details += u' ' +
            tr("HA Lab has not judged its finding again. The link says: “%1”").arg(shownLine(link.finding.headline));
    if (isEmbedded() && (opened->isDismissed || (isSame && !isClaim)))
        return m_strip->hide(); // an embedded view has little space and never stores anything
    m_strip->showOpened(opened->isDismissed ? QString() : details, !isSame);
}

} // namespace halab::app
