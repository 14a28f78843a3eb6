#include "gui/shell/opening/lab_opener.h"

#include "common/labs/temporary_lab_folder.h"
#include "common/open_cluster.h"
#include "common/output/output_folder.h"
#include "common/progress/card_store.h"
#include "common/progress/incident_choice.h"
#include "common/progress/saved_runs.h"
#include "convert/imported_cluster.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/course/recommendation.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/report/card_collection.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/own_clusters.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/history/tab_session_store.h"
#include "gui/shell/home_page.h"
#include "gui/shell/incident_board_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_consent.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/time_buttons.h"
#include "host/world.h"
#include "lab/journal/replay.h"
#include "lab/loading/lab_footprint.h"
#include "lab/loading/loader.h"

#include <QDate>

#include <algorithm>
#include <utility>

namespace halab::app {

LabOpener::LabOpener(LabController& controller, WindowPages& pages, LabList& list)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_list(list)
{
    TemporaryLabFolder::removeLeftovers();
    connect(pages.home(), &HomePage::openRequested, this,
        [this](const QString& id, const QString& timing) { open(id, {.timing = timing}); });
    connect(pages.home(), &HomePage::continueRequested, this, &LabOpener::resume);
    connect(pages.home(), &HomePage::incidentBoardRequested, this, &LabOpener::showIncidentBoard);
    connect(pages.home(), &HomePage::buildClusterRequested, this, &LabOpener::showClusterPage);
    connect(pages.lab(), &LabPage::backRequested, this, &LabOpener::goHome);
    connect(pages.lab()->guide()->finishCard(), &FinishCard::nextExerciseRequested, this, &LabOpener::openNext);
    connect(pages.home(), &HomePage::reviewRequested, this, &LabOpener::openReview);
    connect(pages.home(), &HomePage::cardsRequested, this, &LabOpener::showCards);
    connect(pages.lab()->guide()->finishCard(), &FinishCard::cardsRequested, this, &LabOpener::showCards);
    connect(pages.lab()->guide()->finishCard(), &FinishCard::partRequested, this, [this](lab::LabPart part) {
        const auto& options = m_controller.options();
        const OpenOptions overrides{.timing = QString::fromStdString(options.timing), .part = part};
        if (m_list.find(m_openLabId))
            open(m_openLabId, overrides);
        else
            openFolder(QString::fromStdString(options.labFolder), overrides);
    });
    connect(pages.lab(), &LabPage::incidentEnded, this, [this] {
        const auto next = nextExercise();
        const bool teachesCause = next &&
            next->id.toStdString() == m_controller.snapshot()->guide.incident.value_or(lab::IncidentView()).exercise;
        m_pages.lab()->guide()->setNextExercise(teachesCause ? next->title : QString());
        m_pages.lab()->guide()->setTrackEnding(
            teachesCause ? tr("The exercise “%1” teaches this.").arg(next->title) : QString());
    });
    connect(pages.cluster(), &ClusterPage::backRequested, this, &LabOpener::goHome);
    connect(
        pages.cluster(), &ClusterPage::startRequested, this, [this](const ClusterStart& start) { openCluster(start); });
    connect(pages.cluster(), &ClusterPage::openLabRequested, this,
        [this](const QString& folder) { openFolder(folder, {}); });
    connect(pages.cluster(), &ClusterPage::openFailed, this, [this](const QString& message) {
        if (m_pages.currentWidget() != m_pages.cluster()) // the current page stays open
            showMessageBox(m_pages.window(), message);
    });
}

const QList<LabInfo>& LabOpener::labs() const { return m_list.labs(); }

void LabOpener::open(const QString& labId, const OpenOptions& overrides)
{
    if (!m_list.find(labId))
        m_list.refresh();
    if (const auto lab = m_list.find(labId))
        return openLab(*lab, overrides);
    showMessageBox(m_pages.window(), tr("There is no lab named %1.").arg(sanitizeLine(labId)));
}

void LabOpener::openFolder(const QString& folder, const OpenOptions& overrides)
{
    if (!m_list.findByFolder(folder))
        m_list.refresh();
    const auto listed = m_list.findByFolder(folder);
    openLab(listed ? *listed : readLabInfo(folder), overrides);
}

void LabOpener::openLinked(const QString& folder, const lab::journal::Journal& journal, const PageLocation& location)
{
    auto lab = readLabInfo(folder);
    lab.id += QStringLiteral("@link");
    startAndShowLab(lab, lab::journal::replayOptions(journal, optionsFor(lab, {})), location);
}

void LabOpener::resume(const QString& labId)
{
    const auto run = SavedRuns::load(labId);
    open(labId, run ? OpenOptions{.timing = QString::fromStdString(run->timing), .resume = *run} : OpenOptions());
}

/// Opens the goal of a finished lab. Its names change every day, and its timing is not the one that the student uses.
void LabOpener::openReview(const QString& labId)
{
    auto timings = m_list.find(labId).value_or(LabInfo()).timings;
    timings.removeAll(m_pages.home()->timing());
    open(labId,
        {.timing = timings.value(0),
            .seed = std::uint64_t(QDate::currentDate().toJulianDay()),
            .part = lab::LabPart::Review});
}

void LabOpener::showCards()
{
    QStringList ids;
    for (const auto& lab : labs())
        ids << lab.id;
    (new CardCollection(loadCards(ids), m_pages.window()))->open();
}

lab::SessionOptions LabOpener::optionsFor(const LabInfo& lab, const QString& timing) const
{
    auto options = m_options;
    options.labPauses = TimeButtons::areExercisePausesEnabled();
    if (!supportsRuntime(options.runtime))
        options.runtime = "simulated";
    options.labFolder = lab.folder.toStdString();
    // the same default however the lab is opened
    const auto preferredTiming = timing.isEmpty() ? m_pages.home()->timing() : timing;
    options.timing = (lab.timings.contains(preferredTiming) ? preferredTiming : lab.timings.value(0)).toStdString();
    return options;
}

void LabOpener::openLab(const LabInfo& lab, const OpenOptions& overrides)
{
    auto options = optionsFor(lab, overrides.timing);
    options.hidesByChance = !overrides.isDemo;
    if (overrides.speed > 0)
        options.speed = overrides.speed;
    options.resume = overrides.resume;
    options.part = overrides.resume.part.value_or(overrides.part.value_or(options.part));
    if (overrides.seed != 0)
        options.seed = overrides.seed;
    if (!overrides.runtime.empty())
        options.runtime = overrides.runtime;
    if (const auto recovered = recoverInterruptedWrite(options.labFolder); !recovered)
        return showMessageBox(m_pages.window(), sanitizeText(recovered.error().toString()));
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), options.labFolder, options.timing);
    const auto opening = exercise ? lab::footprintOf(*exercise) : lab::LabFootprint();
    PageLocation location{.link = overrides.link};
    if (exercise && exercise->isCluster())
        location.page = PageLocation::cluster;
    else if (lab.origin == LabInfo::Origin::Unlisted)
        location.page = PageLocation::ownLab;
    else
        location.lab = lab.id;
    if (!exercise && isLabOpen())
        return showMessageBox(m_pages.window(),
            tr("%1 cannot be opened. The current lab keeps running.").arg(sanitizeLine(lab.title)) +
                QStringLiteral("\n\n") + sanitizeText(exercise.error().toString()));
    const bool isListed = lab.origin != LabInfo::Origin::Unlisted;
    const bool isHarmless = !hasCapability(Capability::Sockets) ||
        (opening.externalAddresses.empty() && lab.origin != LabInfo::Origin::Class);
    const bool isTrusted = isListed ? isHarmless : isGeneratedCluster(options.labFolder);
    if (!exercise || isTrusted)
        return startAndShowLab(lab, options, location, overrides.isDemo); // the lab page reports load errors
    const LabConsent consent(*exercise);
    auto shown = lab;
    if (!isListed)
        shown.id += u'@' + consent.shortDigest(); // keeps its progress apart from a listed lab of the same name
    if (const auto reach = consent.load()) {
        options.reach = std::max(options.reach, *reach);
        return startAndShowLab(shown, options, location, overrides.isDemo);
    }
    auto* dialog = new LabConsentDialog(shown, opening, m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [=, this]() mutable {
        consent.save(dialog->reach());
        options.reach = std::max(options.reach, dialog->reach());
        if (dialog->shouldImport())
            Q_EMIT importRequested(lab.folder, overrides);
        else
            startAndShowLab(shown, options, location, overrides.isDemo);
    });
    dialog->open();
}

void LabOpener::startAndShowLab(
    const LabInfo& lab, const lab::SessionOptions& options, const PageLocation& location, bool isDemo)
{
    leaveFor(location, [=, this] {
        if (isDemo)
            startDemo(options);
        else
            startSession(lab.id, options, location);
        m_openLabId = location.page == PageLocation::cluster ? QString() : lab.id;
        if (location.page == PageLocation::cluster) {
            if (location.link.isEmpty())
                RecentClusters::rememberFolder(lab.folder);
            m_pages.lab()->begin(clusterFromSavedFolder(lab.folder, lab.title));
        } else {
            m_pages.lab()->begin(lab, m_list.countInCategory(lab), m_pages.home()->describePlaceOf(lab));
        }
        if (isDemo)
            m_pages.lab()->markPresented();
        show(m_pages.lab(), tr("%1 — HA Lab").arg(lab.title), location);
        const auto ending = m_pages.home()->trackEndingAfter(lab.id);
        m_pages.lab()->guide()->setTrackEnding(ending);
        const auto nextLab = ending.isEmpty() ? nextExercise() : std::nullopt;
        m_pages.lab()->guide()->setNextExercise(nextLab && nextLab->id != lab.id ? nextLab->title : QString());
    });
}

void LabOpener::startDemo(lab::SessionOptions options)
{
    if (m_sessionStore)
        m_sessionStore->beginUnstored();
    m_controller.close();
    Q_EMIT demoOpening(QString::fromStdString(options.labFolder));
    options.labPauses = false; // they have their scenes
    m_controller.open(options);
}

void LabOpener::startSession(const QString& labId, lab::SessionOptions options, const PageLocation& location)
{
    if (m_sessionStore)
        m_sessionStore->begin(labId, location, options);
    assignIncident(options, labId);
    m_controller.open(options);
    if (m_sessionStore)
        m_sessionStore->replayFinishedRun();
}

void LabOpener::show(QWidget* page, const QString& title, const PageLocation& location)
{
    m_pages.window()->setWindowTitle(title);
    const auto lab = location.page.isEmpty() ? m_list.find(location.lab) : std::nullopt;
    PageLocation parent;
    if (location.page == PageLocation::cluster)
        parent = {.page = PageLocation::clusters};
    else if (lab && lab->origin == LabInfo::Origin::Practice)
        parent = {.lab = lab->id, .page = PageLocation::board};
    m_pages.showPage(page, location, parent);
}

std::optional<LabInfo> LabOpener::nextExercise() const
{
    if (const auto snapshot = m_controller.snapshot(); snapshot && snapshot->guide.incident && snapshot->guide.finished)
        if (auto teaching = m_list.find(QString::fromStdString(snapshot->guide.incident->exercise)))
            return teaching;
    QList<LabProgress> progress;
    int openIndex = -1;
    for (const auto& lab : labs()) {
        openIndex = m_pages.isInLab() && lab.id == m_openLabId ? int(progress.size()) : openIndex;
        progress << LabProgress::load(lab.id);
    }
    const int next = nextLabAfter(openIndex, labs(), progress, m_pages.home()->level(), m_pages.home()->trackLabIds());
    return next < 0 ? std::nullopt : std::optional(labs()[next]);
}

void LabOpener::openNext()
{
    const auto lab = nextExercise();
    if (!lab)
        return goHome(); // the start page shows that all are finished
    if (SavedRuns::load(lab->id))
        return resume(lab->id);
    const bool keepsTiming = m_pages.isInLab() && m_controller.options().part != lab::LabPart::Review;
    open(lab->id, {.timing = keepsTiming ? QString::fromStdString(m_controller.options().timing) : QString()});
}

bool LabOpener::isLabOpen() const { return m_controller.isOpen(); }

bool LabOpener::hasUnsavedWork() const { return m_pages.lab()->cluster()->hasUnsavedWork(); }

bool LabOpener::wouldPromptForUnsavedWork() const
{
    return hasUnsavedWork() && (!m_sessionStore || m_pages.lab()->cluster()->isCluster());
}

void LabOpener::leaveLab(const std::function<void()>& then)
{
    if (m_sessionStore && m_sessionStore->save())
        return then();
    askToLeave(then);
}

/// Calls `then` once `location` may be opened. A browser tab stores only one cluster. If the stored cluster has unsaved
/// changes, the user must confirm that a new cluster replaces it.
void LabOpener::leaveFor(const PageLocation& location, const std::function<void()>& then)
{
    const PageLocation cluster{.page = PageLocation::cluster};
    if (!m_sessionStore || location != cluster)
        return leaveLab(then);
    if (isLabOpen() && m_pages.location() == cluster)
        return askToLeave(then);
    if (!m_sessionStore->hasUnsavedClosedCluster())
        return leaveLab(then);
    askToChoose(m_pages.window(), tr("Replace the cluster that you left?"),
        tr("You changed it, and did not save it. This tab keeps only one cluster."),
        {{QStringLiteral("back"), tr("Open the old one"), [this, cluster] { m_sessionStore->reopen(cluster); }},
            {QStringLiteral("yes"), tr("Replace"), [this, then] { leaveLab(then); }}},
        tr("Cancel"));
}

void LabOpener::askToLeave(const std::function<void()>& then)
{
    if (!hasUnsavedWork())
        return then();
    const auto leave = [this, then] {
        m_pages.lab()->cluster()->confirmDiscard(); // don't ask again
        if (m_sessionStore)
            m_sessionStore->discard();
        then();
    };
    if (m_pages.lab()->cluster()->isCluster())
        return askToChoose(m_pages.window(), tr("Save this cluster before you leave?"),
            tr("You changed its files, flags or nodes. If you do not save them, these changes are lost."),
            {{QStringLiteral("save"), tr("Save and leave"), [this, leave] { saveAndThen(leave); }},
                {QStringLiteral("yes"), tr("Leave without saving"), leave}},
            tr("Stay"));
    askToChoose(m_pages.window(), tr("Leave this exercise?"),
        m_pages.location().link.isEmpty()
            ? tr("You changed files or flags in this step. These changes are lost when you leave. The steps that you "
                 "have finished are kept.")
            : tr("You changed files or flags. Nothing of a link is kept when you leave."),
        {{QStringLiteral("yes"), tr("Leave"), leave}}, tr("Stay"));
}

void LabOpener::showIncidentBoard(const QString& labId)
{
    auto* page = m_pages.findChild<IncidentBoardPage*>();
    if (page == nullptr) {
        page = new IncidentBoardPage(&m_pages);
        m_pages.addWidget(page);
        connect(page, &IncidentBoardPage::backRequested, this, &LabOpener::goHome);
        connect(page, &IncidentBoardPage::themeToggleRequested, this, toggleTheme);
        connect(page, &IncidentBoardPage::incidentRequested, this,
            [this](const QString& id, std::uint64_t number) { open(id, {.seed = number}); });
    }
    const auto lab = m_list.find(labId);
    if (!lab || lab->origin != LabInfo::Origin::Practice)
        return showStartPage();
    leaveLab([this, page, lab = *lab] {
        m_controller.close();
        page->showLab(lab);
        show(page, tr("%1 — HA Lab").arg(lab.title), {.lab = lab.id, .page = PageLocation::board});
        page->focusFirst();
    });
}

void LabOpener::showClusterPage()
{
    leaveLab([this] {
        m_controller.close();
        show(m_pages.cluster(), tr("Your own cluster — HA Lab"), {.page = PageLocation::clusters});
        m_pages.cluster()->reset();
    });
}

void LabOpener::openCluster(const ClusterStart& start)
{
    const PageLocation location{.page = PageLocation::cluster};
    leaveFor(location, [=, this] { beginCluster(start, location); });
}

void LabOpener::reopenCluster(const ClusterStart& start, const std::string& runtime)
{
    beginCluster(start, {.page = PageLocation::cluster}, runtime, m_controller.options().reach);
}

void LabOpener::beginCluster(
    const ClusterStart& start, const PageLocation& location, const std::string& runtime, Reach reach)
{
    const auto folder =
        TemporaryLabFolder::makeWith(start.restoredFiles.empty() ? start.lab.files : start.restoredFiles);
    if (!folder)
        return showMessageBox(m_pages.window(), sanitizeText(folder.error().toString()));
    m_clusterFolder = *folder;
    auto options = optionsFor(readLabInfo(m_clusterFolder->path()), {});
    options.reach = reach;
    if (!runtime.empty())
        options.runtime = runtime;
    m_openLabId.clear();
    startSession({}, options, location);
    m_pages.lab()->begin(start);
    show(m_pages.lab(), tr("%1 — HA Lab").arg(sanitizeLine(start.title)), location);
}

void LabOpener::saveAndThen(const std::function<void()>& then, bool asksForFolder)
{
    if (!isLabOpen() || !m_pages.lab()->cluster()->isCluster())
        return;
    const auto invalidFlags = m_pages.lab()->inspector()->configurationPage()->firstFlagsError();
    const auto save = [=, this] {
        m_pages.lab()->inspector()->configurationPage()->sendAllEdits(); // a form edits the typed text
        m_pages.lab()->cluster()->sidePanel()->resolveForms([=, this] { writeCluster(then, asksForFolder); });
    };
    if (invalidFlags.isEmpty())
        return save();
    askConfirmation(m_pages.window(), tr("Save the cluster without these flags?"),
        invalidFlags + QStringLiteral("\n\n") +
            tr("Its flags are saved as they were before. Everything else is saved as you see it."),
        tr("Save the rest"), save);
}

/// Saves the cluster and calls `then`. Edited files are saved as shown in the editor, even if
/// no node has loaded them.
void LabOpener::writeCluster(const std::function<void()>& then, bool asksForFolder)
{
    if (const ClusterTools& tools = *m_pages.lab()->cluster();
        !asksForFolder && tools.savedFolder().isEmpty() && !tools.project().folder.empty())
        return Q_EMIT projectSaveRequested(then);
    m_controller.fetchLabFiles(this, [=, this](const cluster_record::Files& running) {
        const auto machine = makeMachineHost();
        const auto& options = m_controller.options();
        const auto files = convert::labFilesToSave(machine->host().disk(), options.labFolder, running);
        const auto saved = [this, then](const QString& folder) {
            m_pages.lab()->cluster()->markSaved(folder);
            Q_EMIT m_pages.lab()->cluster()->hintGiven(tr("The cluster is saved."));
            if (then)
                then();
        };
        if (const auto folder = m_pages.lab()->cluster()->savedFolder(); !folder.isEmpty() && !asksForFolder)
            return saveClusterInPlace(folder, m_pages.lab()->cluster()->savedDigests(), files, m_pages.window(), saved);
        askToSaveCluster(files, m_pages.window(), saved, bool(then));
    });
}

void LabOpener::goHome()
{
    if (m_pages.isOverlayShown())
        return m_pages.goBack();
    if (m_pages.isInLab() && m_pages.lab()->cluster()->isCluster())
        return showClusterPage();
    if (const auto parent = m_pages.parentLocation(); parent.page == PageLocation::board)
        return showIncidentBoard(parent.lab);
    if (m_pages.currentWidget() != m_pages.home())
        showStartPage();
}

void LabOpener::showStartPage()
{
    leaveLab([this] {
        m_controller.close();
        show(m_pages.home(), tr("HA Lab"), {});
        m_pages.home()->refresh();
        m_pages.home()->focusFirst();
    });
}

} // namespace halab::app
