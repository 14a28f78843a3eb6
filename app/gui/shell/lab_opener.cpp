#include "gui/shell/lab_opener.h"

#include "common/open_cluster.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/learn/course/what_next.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/agreements.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening_dialog.h"
#include "gui/shell/own_clusters.h"
#include "gui/shell/tab_keeper.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/time_buttons.h"
#include "host/world.h"
#include "lab/journal/repeat.h"
#include "lab/loading/loader.h"
#include "lab/loading/opening.h"

#include <algorithm>
#include <utility>

namespace halab::app {

LabOpener::LabOpener(LabController& controller, WindowPages& pages, LabList& list)
    : QObject(&pages)
    , m_controller(controller)
    , m_pages(pages)
    , m_list(list)
    , m_clusters(std::make_unique<OwnClusters>())
{
    connect(pages.home(), &HomePage::openWanted, this,
        [this](const QString& id, const QString& timing) { open(id, {.timing = timing}); });
    connect(pages.home(), &HomePage::continueWanted, this, &LabOpener::resume);
    connect(pages.home(), &HomePage::clusterWanted, this, &LabOpener::showClusterPage);
    connect(pages.lab(), &LabPage::backWanted, this, &LabOpener::goHome);
    connect(pages.lab()->guide(), &GuidePanel::nextWanted, this, &LabOpener::openNext);
    connect(pages.cluster(), &ClusterPage::backWanted, this, &LabOpener::goHome);
    connect(
        pages.cluster(), &ClusterPage::startWanted, this, [this](const ClusterStart& start) { openCluster(start); });
    connect(pages.cluster(), &ClusterPage::labWanted, this, [this](const QString& folder) { openFolder(folder, {}); });
    connect(pages.cluster(), &ClusterPage::complained, this, [this](const QString& why) {
        if (m_pages.currentWidget() != m_pages.cluster()) // the current page stays open
            tell(m_pages.window(), why);
    });
}

LabOpener::~LabOpener() = default;

const QList<LabInfo>& LabOpener::labs() const { return m_list.labs(); }

void LabOpener::open(const QString& labId, const How& how)
{
    if (!m_list.find(labId))
        m_list.refresh();
    if (const auto lab = m_list.find(labId))
        return openLab(*lab, how);
    tell(m_pages.window(), tr("There is no lab named %1.").arg(shownLine(labId)));
}

void LabOpener::openFolder(const QString& folder, const How& how)
{
    if (!m_list.inFolder(folder))
        m_list.refresh();
    const auto listed = m_list.inFolder(folder);
    openLab(listed ? *listed : readLab(folder), how);
}

void LabOpener::openLinked(const QString& folder, const lab::journal::Journal& journal, const Location& location)
{
    auto lab = readLab(folder);
    lab.id += QStringLiteral("@link");
    begin(lab, lab::journal::optionsOf(journal, optionsFor(lab, {})), location);
}

void LabOpener::resume(const QString& labId)
{
    const auto run = SavedRuns::load(labId);
    open(labId, run ? How{.timing = QString::fromStdString(run->timing), .resume = *run} : How());
}

lab::SessionOptions LabOpener::optionsFor(const LabInfo& lab, const QString& timing) const
{
    auto options = m_options;
    options.labPauses = TimeButtons::hasLabPauses();
    if (!hasWorld(options.runtime))
        options.runtime = "simulated";
    options.labFolder = lab.folder.toStdString();
    // the same default however the lab is opened
    const auto wanted = timing.isEmpty() ? m_pages.home()->timing() : timing;
    options.timing = (lab.timings.contains(wanted) ? wanted : lab.timings.value(0)).toStdString();
    return options;
}

void LabOpener::openLab(const LabInfo& lab, const How& how)
{
    auto options = optionsFor(lab, how.timing);
    options.hidesByChance = true;
    if (how.speed > 0)
        options.speed = how.speed;
    options.resume = how.resume;
    if (!how.runtime.empty())
        options.runtime = how.runtime;
    const auto machine = makeMachineHost();
    const auto exercise = lab::loadExercise(machine->host().disk(), options.labFolder, options.timing);
    const auto opening = exercise ? lab::openingOf(*exercise) : lab::Opening();
    Location location{.link = how.link};
    if (exercise && exercise->isCluster())
        location.page = Location::cluster;
    else if (lab.origin == LabInfo::Origin::Elsewhere)
        location.page = Location::ownLab;
    else
        location.lab = lab.id;
    if (!exercise && isLabOpen())
        return tell(m_pages.window(),
            tr("%1 cannot be opened. The current lab keeps running.").arg(shownLine(lab.title)) +
                QStringLiteral("\n\n") + shownText(exercise.error().toString()));
    const bool isListed = lab.origin != LabInfo::Origin::Elsewhere;
    const bool isHarmless = !can(Ability::Sockets) || (opening.outside.empty() && lab.origin != LabInfo::Origin::Class);
    const bool isOwn = isListed ? isHarmless : isWrittenCluster(options.labFolder);
    if (!exercise || isOwn)
        return begin(lab, options, location); // the lab page reports load errors
    const Agreement agreement(*exercise);
    auto shown = lab;
    if (!isListed)
        shown.id += u'@' + agreement.shortName(); // keeps its progress apart from a listed lab of the same name
    if (const auto reach = agreement.remembered()) {
        options.reach = std::max(options.reach, *reach);
        return begin(shown, options, location);
    }
    auto* question = new OpeningDialog(shown, opening, m_pages.window());
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question, &QDialog::accepted, this, [=, this]() mutable {
        agreement.remember(question->reach());
        options.reach = std::max(options.reach, question->reach());
        if (question->isKept())
            Q_EMIT keepWanted(lab.folder, how);
        else
            begin(shown, options, location);
    });
    question->open();
}

void LabOpener::begin(const LabInfo& lab, const lab::SessionOptions& options, const Location& location)
{
    leaveFor(location, [=, this] {
        run(lab.id, options, location);
        m_open = location.page == Location::cluster ? QString() : lab.id;
        if (location.page == Location::cluster) {
            if (location.link.isEmpty())
                RecentClusters::rememberFolder(lab.folder);
            m_pages.lab()->begin(savedCluster(lab.folder, lab.title));
        } else {
            m_pages.lab()->begin(lab, m_list.countBeside(lab));
        }
        show(m_pages.lab(), tr("%1 — HA Lab").arg(lab.title), location);
        const auto following = next();
        m_pages.lab()->guide()->setNext(following && following->id != lab.id ? following->title : QString());
    });
}

void LabOpener::run(const QString& labId, lab::SessionOptions options, const Location& location)
{
    if (m_keeper)
        m_keeper->begin(labId, location, options);
    m_controller.open(options);
}

void LabOpener::show(QWidget* page, const QString& title, const Location& location)
{
    m_pages.window()->setWindowTitle(title);
    m_pages.showPage(page, location);
}

std::optional<LabInfo> LabOpener::next() const
{
    QList<LabProgress> progress;
    int open = -1;
    for (const auto& lab : labs()) {
        open = m_pages.isInLab() && lab.id == m_open ? int(progress.size()) : open;
        progress << LabProgress::load(lab.id);
    }
    const int next = nextAfter(open, labs(), progress, m_pages.home()->level(), m_pages.home()->way());
    return next < 0 ? std::nullopt : std::optional(labs()[next]);
}

void LabOpener::openNext()
{
    const auto lab = next();
    if (!lab)
        return goHome(); // the start page shows that all are finished
    if (SavedRuns::load(lab->id))
        return resume(lab->id);
    open(lab->id, {.timing = m_pages.isInLab() ? QString::fromStdString(m_controller.options().timing) : QString()});
}

bool LabOpener::isLabOpen() const { return m_controller.isOpen(); }

bool LabOpener::hasWork() const { return m_pages.lab()->cluster()->hasWork(); }

bool LabOpener::asksAboutWork() const { return hasWork() && (!m_keeper || m_pages.lab()->cluster()->isCluster()); }

void LabOpener::leaveLab(const std::function<void()>& then)
{
    if (m_keeper && m_keeper->keep())
        return then();
    askToLeave(then);
}

/// A tab stores only one cluster, so opening another replaces it.
void LabOpener::leaveFor(const Location& location, const std::function<void()>& then)
{
    const Location cluster{.page = Location::cluster};
    if (!m_keeper || location != cluster)
        return leaveLab(then);
    if (isLabOpen() && m_pages.location() == cluster)
        return askToLeave(then);
    if (!m_keeper->hasWaitingCluster())
        return leaveLab(then);
    askWhich(m_pages.window(), tr("Replace the cluster that you left?"),
        tr("You changed it, and did not save it. This tab keeps only one cluster."),
        {{QStringLiteral("back"), tr("Open the old one"), [this, cluster] { m_keeper->reopen(cluster); }},
            {QStringLiteral("yes"), tr("Replace"), [this, then] { leaveLab(then); }}},
        tr("Cancel"));
}

void LabOpener::askToLeave(const std::function<void()>& then)
{
    if (!hasWork())
        return then();
    const auto leave = [this, then] {
        m_pages.lab()->cluster()->letGo(); // don't ask again
        if (m_keeper)
            m_keeper->forget();
        then();
    };
    if (m_pages.lab()->cluster()->isCluster())
        return askWhich(m_pages.window(), tr("Save this cluster before you leave?"),
            tr("You changed its files, flags or nodes. If you do not save them, these changes are lost."),
            {{QStringLiteral("save"), tr("Save and leave"), [this, leave] { saveAndThen(leave); }},
                {QStringLiteral("yes"), tr("Leave without saving"), leave}},
            tr("Stay"));
    askWhich(m_pages.window(), tr("Leave this exercise?"),
        m_pages.location().link.isEmpty()
            ? tr("You changed files or flags in this step. These changes are lost when you leave. The steps that you "
                 "have finished are kept.")
            : tr("You changed files or flags. Nothing of a link is kept when you leave."),
        {{QStringLiteral("yes"), tr("Leave"), leave}}, tr("Stay"));
}

void LabOpener::showClusterPage()
{
    leaveLab([this] {
        m_controller.close();
        show(m_pages.cluster(), tr("Your own cluster — HA Lab"), {.page = Location::clusters});
        m_pages.cluster()->begin();
    });
}

void LabOpener::openCluster(const ClusterStart& start, const QString& link)
{
    const Location location{.page = Location::cluster, .link = link};
    leaveFor(location, [=, this] { beginCluster(start, location); });
}

void LabOpener::beginCluster(const ClusterStart& start, const Location& location)
{
    const auto folder = m_clusters->layOut(start.lab.files);
    if (!folder)
        return tell(m_pages.window(), shownText(folder.error().toString()));
    auto options = optionsFor(readLab(QString::fromStdString(*folder)), {});
    options.reach = Reach::Lab; // whatever addresses the files have
    m_open.clear();
    run({}, options, location);
    m_pages.lab()->begin(start);
    show(m_pages.lab(), tr("%1 — HA Lab").arg(shownLine(start.title)), location);
}

void LabOpener::saveAndThen(const std::function<void()>& then)
{
    if (!isLabOpen() || !m_pages.lab()->cluster()->isCluster())
        return;
    const auto wrong = m_pages.lab()->inspector()->configuration()->wrongFlags();
    if (wrong.isEmpty())
        return writeCluster(then);
    ask(m_pages.window(), tr("Save the cluster without these flags?"),
        wrong + QStringLiteral("\n\n") +
            tr("Its flags are saved as they were before. Everything else is saved as you see it."),
        tr("Save the rest"), [this, then] { writeCluster(then); });
}

/// Saves edited files as they are, even if no node has loaded them, as any editor would.
void LabOpener::writeCluster(const std::function<void()>& then)
{
    m_pages.lab()->inspector()->configuration()->send();
    m_controller.labFiles(this, [this, then](const OwnClusters::Files& files) {
        const auto saved = [this, then] {
            m_pages.lab()->cluster()->noteSaved();
            if (then)
                then();
        };
        OwnClusters::save(files, m_pages.window(), saved, bool(then));
    });
}

void LabOpener::goHome()
{
    if (m_pages.isFront())
        return m_pages.goBack();
    if (m_pages.isInLab() && m_pages.lab()->cluster()->isCluster())
        return showClusterPage();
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
