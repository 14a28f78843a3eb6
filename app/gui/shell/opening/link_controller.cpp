#include "gui/shell/opening/link_controller.h"

#include "common/labs/temporary_lab_folder.h"
#include "common/output/output_file.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/sharing/link_strip.h"
#include "gui/operate/sharing/paste_dialog.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/recordings/recording_page.h"
#include "share/link_description.h"
#include "share/link_lab.h"
#include "share/link_text.h"

#include <utility>

namespace halab::app {

LinkController::LinkController(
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
    connect(&pages, &WindowPages::navigated, this, &LinkController::updateStrip);
    connect(pages.cluster(), &ClusterPage::openLinkRequested, this, &LinkController::open);
    connect(&drill, &LabDrill::linkRequested, this, &LinkController::copy);
    connect(&runs, &RunFiles::continueLinkRequested, this,
        [this](Duration at) { showLab(m_findingLink, lab::journal::JournalPosition::endOf(at)); });
    connect(m_strip, &LinkStrip::canceled, this, [this] { setOpening(false); });
    connect(m_strip, &LinkStrip::dismissed, this, [this] {
        if (auto* opened = visibleLink())
            opened->isDismissed = true;
        updateStrip();
    });
}

void LinkController::promptForLink()
{
    askForLink(m_pages.window(), [this](const QString& text) { open(text); });
}

/// Opens the shared lab link in `text`. The run that the link describes is first replayed in the background, with
/// resource limits. The current lab keeps running until the replay has succeeded.
void LinkController::open(const QString& text)
{
    setOpening(false);
    const auto fragment = share::extractFragment(text.toStdString());
    const auto link = fragment.and_then(share::decodeLink);
    if (!link)
        return showMessageBox(m_pages.window(), sanitizeLine(link.error().message));
    setOpening(true);
    m_work.start(
        share::LinkPlayer(*link, m_labsFolder.toStdString()), [this](int percent) { m_strip->showProgress(percent); },
        [this, fragment = QString::fromStdString(*fragment), link = *link](
            const Result<share::LinkReplayResult>& replay) {
            if (replay)
                onLinkReplayed({.fragment = fragment, .link = link, .replay = *replay});
            else
                showMessageBox(m_pages.window(), sanitizeText(replay.error().toString()));
            setOpening(false);
        });
}

void LinkController::setOpening(bool isOpening)
{
    m_isOpening = isOpening;
    if (isOpening)
        m_strip->showProgress(0);
    else
        m_work.cancel();
    updateStrip();
    Q_EMIT openingChanged(isOpening);
}

void LinkController::onLinkReplayed(OpenedLink opened)
{
    auto folder = TemporaryLabFolder::make();
    if (!folder)
        return showMessageBox(m_pages.window(), sanitizeText(folder.error().toString()));
    opened.folder = std::move(*folder);
    if (opened.link.kind == share::ShareLinkKind::Finding)
        showFinding(opened);
    else
        showLab(opened, opened.replay.position);
}

void LinkController::showLab(const OpenedLink& opened, const lab::journal::JournalPosition& until)
{
    const auto folder = share::writeLinkLab(opened.replay.lab, opened.folder->path().toStdString());
    if (!folder)
        return showMessageBox(m_pages.window(), sanitizeText(folder.error().toString()));
    m_labs.leaveLab([this, opened, until, folder = QString::fromStdString(*folder)] {
        const auto& replay = opened.replay;
        const bool keepsRunning =
            opened.link.kind == share::ShareLinkKind::Step || opened.link.kind == share::ShareLinkKind::Cluster;
        m_labLink = opened;
        m_labs.openLinked(folder, replay.journal,
            {.page = replay.lab.isCluster ? PageLocation::cluster : PageLocation::ownLab, .link = opened.fragment});
        m_controller.openReplay(replay.journal, until,
            keepsRunning ? QString() : tr("The link leads to this moment. Look around, or press “Continue”."));
        if (keepsRunning)
            m_controller.setPaused(false);
    });
}

void LinkController::showFinding(const OpenedLink& opened)
{
    const QString path = opened.folder->path() + QStringLiteral("/finding.halab");
    if (const auto written = writeOutputFile(path.toStdString(), OutputKind::Recording, opened.replay.recording);
        !written)
        return showMessageBox(m_pages.window(), sanitizeText(written.error().toString()));
    m_findingLink = opened;
    m_runs.open(path, opened.fragment);
    if (auto* page = m_runs.page(); page->path() == path)
        page->showFinding(opened.link.finding, tr("What the link says"));
}

LinkController::OpenedLink* LinkController::visibleLink()
{
    const auto front = m_pages.trail().back().link;
    if (m_pages.isOverlayShown() && !front.isEmpty())
        return &m_findingLink;
    const bool isCoveredByOtherPage = m_pages.isOverlayShown() && !m_drill.isShown(); // a recording or a live cluster
    return isCoveredByOtherPage || m_pages.location().link.isEmpty() ? nullptr : &m_labLink;
}

void LinkController::updateStrip()
{
    if (m_isOpening)
        return;
    const auto* opened = visibleLink();
    if (!opened)
        return m_strip->hide();
    const auto& link = opened->link;
    const bool isFinding = link.kind == share::ShareLinkKind::Finding;
    const auto verdict = share::judgeReplay(link, opened->replay);
    auto details = sanitizeLine(verdict.message);
    if (isFinding)
        details += u' ' +
            tr("HA Lab has not judged its finding again. The link says: “%1”").arg(sanitizeLine(link.finding.headline));
    if (isEmbedded() && (opened->isDismissed || (verdict.isAsShared && !isFinding)))
        return m_strip->hide(); // an embedded view has little space and never stores anything
    m_strip->showOpened(opened->isDismissed ? QString() : details, !verdict.isAsShared);
}

} // namespace halab::app
