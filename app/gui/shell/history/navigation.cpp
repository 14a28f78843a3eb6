#include "gui/shell/history/navigation.h"

#include "common/language.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/pair/pair_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/explainer.h"
#include "gui/shell/history/tab_session_store.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/notice_bar.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/window_pages.h"
#include "gui/views/story/story_page.h"
#include "gui/workspace/recordings/recording_page.h"

#include <QApplication>
#include <QBoxLayout>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr qsizetype urlWarningsShownMax = 8;

QString serializeTrail(const QList<PageLocation>& trail)
{
    QJsonArray locations;
    for (const auto& location : trail)
        locations << QJsonArray{location.lab, location.page, location.link, location.overlayClass};
    return QString::fromUtf8(QJsonDocument(locations).toJson(QJsonDocument::Compact));
}

QList<PageLocation> parseTrail(const QString& json)
{
    QList<PageLocation> trail;
    for (const QJsonValue location : QJsonDocument::fromJson(json.toUtf8()).array())
        trail << PageLocation{.lab = location[0].toString(),
            .page = location[1].toString(),
            .link = location[2].toString(),
            .overlayClass = location[3].toString()};
    return trail;
}

/// Closes the active popup and modal dialog, if any. Returns true if a dialog was open. The browser's Back button then
/// only closes the dialog and does not navigate, as on a phone.
bool closeDialog()
{
    if (auto* menu = QApplication::activePopupWidget())
        menu->close();
    auto* dialog = QApplication::activeModalWidget();
    if (dialog)
        dialog->close();
    return dialog != nullptr;
}

} // namespace

UrlParameterChoices languageChoices()
{
    UrlParameterChoices choices;
    for (const auto& code : languageCodes())
        choices.languages << QString::fromStdString(code);
    return choices;
}

Navigation::Navigation(MainWindow& window, std::unique_ptr<AddressBar> bar, LinkOpener openLink)
    : QObject(&window)
    , m_window(window)
    , m_bar(std::move(bar))
    , m_openLink(std::move(openLink))
    , m_sessionStore(new TabSessionStore(window.controller(), window.pages(), window.labOpener()))
    , m_notices(new NoticeBar(window.centralWidget()))
{
    qobject_cast<QBoxLayout*>(window.centralWidget()->layout())->insertWidget(0, m_notices);
    window.labOpener().setSessionStore(m_sessionStore);
    connect(m_sessionStore, &TabSessionStore::noticePosted, m_notices, &NoticeBar::addNotice);
    connect(m_sessionStore, &TabSessionStore::noticeOutdated, m_notices, &NoticeBar::clear);
    connect(m_sessionStore, &TabSessionStore::restored, this, [this] {
        if (const auto overlay = std::exchange(m_reloadedOverlay, std::nullopt);
            overlay && !reopenOverlay(overlay->overlayClass))
            syncHistory();
    });
    connect(&window.runFiles(), &RunFiles::fileOpened, this, [this](const auto& path) { m_recording.store({path}); });
    connect(&window.explainer(), &Explainer::logsRead, this, [this](const auto& paths) { m_logs.store(paths); });
    connect(&window.pages(), &WindowPages::navigated, this, &Navigation::onPageChanged);
    connect(&window.links(), &LinkController::openingChanged, this, [this](bool isOpening) {
        m_isLinkOpening = isOpening;
        QMetaObject::invokeMethod(this, &Navigation::syncHistory, Qt::QueuedConnection);
    });
    m_bar->onEntryChanged = [this] { onHistoryEntryChanged(); };
    m_bar->onFirstInteraction = [this] {
        m_urlParameters.warnings.clear();
        syncHistory();
    };
    openInitialUrl();
}

/// Returns true if the browser should ask for confirmation before leaving the page. Always returns false if the URL has
/// the `embed` parameter. If the app runs in an iframe (in a blog or learning platform), it is not responsible for
/// storing finished steps, so they do not count as unsaved work.
bool Navigation::shouldConfirmLeave() const
{
    return m_sessionStore->shouldConfirmLeave(!m_bar->isFramed()) && !m_urlParameters.embed;
}

void Navigation::openInitialUrl()
{
    auto choices = languageChoices();
    for (const auto& lab : m_window.labOpener().labs()) {
        choices.timingsByLab.insert(lab.id, lab.timings);
        choices.labIdsByFolder.insert(QFileInfo(lab.folder).fileName().toLower(), lab.id);
    }
    const auto current = m_bar->current();
    m_urlParameters = parseUrlParameters(current.query, choices);
    const PageLocation requested{.lab = m_urlParameters.lab, .page = m_urlParameters.page, .link = current.fragment};
    m_trail = parseTrail(current.state); // after a reload
    if (m_trail.isEmpty())
        m_trail << requested;
    if (!m_urlParameters.timing.isEmpty())
        m_window.homePage()->selectTiming(m_urlParameters.timing);
    onPageChanged();
    const auto front = m_trail.back();
    open(requested);
    if (front.page != PageLocation::overlay || !requested.link.isEmpty())
        return;
    if (m_window.isInLab())
        m_reloadedOverlay = front;
    else
        reopenOverlay(front.overlayClass);
}

void Navigation::onHistoryEntryChanged()
{
    m_reloadedOverlay.reset();
    const auto current = m_bar->current();
    const auto before = std::exchange(m_trail, parseTrail(current.state));
    if (m_trail.isEmpty()) { // the user entered a fragment; the same fragment again creates no new entry
        m_trail = before;
        if (current.fragment.isEmpty())
            m_trail << before.back();
        else if (current.fragment != entry().fragment)
            m_trail << PageLocation{.link = current.fragment};
        m_bar->replace(entry());
    }
    if (std::exchange(m_expectedTrailSize, 0) == m_trail.size())
        return syncHistory();
    m_window.links().cancel();
    if (!closeDialog() || current.state.isEmpty())
        open(m_trail.back());
    // Go forward again instead of adding an entry: browsers skip entries that a page adds in response to Back.
    if (before.size() > m_trail.size() && m_window.pages().trail() == before)
        return moveInHistory(before.size() - m_trail.size());
    syncHistory();
}

void Navigation::open(const PageLocation& location)
{
    auto& pages = m_window.pages();
    auto& labs = m_window.labOpener();
    while (pages.isOverlayShown() && pages.trail().size() > m_trail.size())
        pages.goBack();
    if (pages.trail().back() == location)
        return;
    if (!location.link.isEmpty())
        return m_openLink(location.link);
    if (location.page == PageLocation::overlay)
        return void(reopenOverlay(location.overlayClass));
    if (location.page == PageLocation::board)
        return labs.showIncidentBoard(location.lab);
    if (location == PageLocation())
        return labs.showStartPage();
    if (location.page == PageLocation::clusters)
        return labs.showClusterPage();
    if (m_sessionStore->reopen(location, m_urlParameters.timing))
        return;
    if (location.page == PageLocation::cluster)
        labs.showClusterPage();
    m_notices->addNotice(
        tr("This address names a cluster or a lab that this tab does not have. Open its files again."));
}

bool Navigation::reopenOverlay(const QString& className)
{
    const auto is = [&](const QMetaObject& page) { return className == QLatin1String(page.className()); };
    const bool isInLab = m_window.isInLab();
    const auto recordings = is(RecordingPage::staticMetaObject) ? m_recording.restore() : QStringList();
    const auto logs = is(StoryPage::staticMetaObject) ? m_logs.restore() : QStringList();
    if (!recordings.isEmpty()) {
        m_window.runFiles().open(recordings.front());
    } else if (!logs.isEmpty()) {
        m_window.explainer().openLogs(logs);
    } else if (isInLab && is(ExportPage::staticMetaObject)) {
        m_window.labExport().show();
    } else if (isInLab && is(DrillPage::staticMetaObject)) {
        m_window.drill().show();
    } else if (isInLab && is(PairPage::staticMetaObject)) {
        Q_EMIT m_window.labPage()->cluster()->panel()->pairRequested();
    } else {
        m_notices->addNotice(tr("This tab cannot open that page again by itself. Open it as you did before."));
        return false;
    }
    return true;
}

/// Replaces the previous page's notices and schedules an update of the browser history. Warnings about URL parameters
/// stay until the user interacts. Otherwise a link that finishes opening would remove them by changing the page.
void Navigation::onPageChanged()
{
    m_reloadedOverlay.reset();
    m_notices->clear();
    for (const auto& warning : m_urlParameters.warnings.mid(0, urlWarningsShownMax))
        m_notices->addNotice(warning);
    if (const auto more = m_urlParameters.warnings.size() - urlWarningsShownMax; more > 0)
        m_notices->addNotice(tr("Further parameters that were ignored: %1").arg(more));
    if (!m_window.controller().isOpen() && m_sessionStore->hasUnsavedClosedCluster())
        m_notices->addNoticeWithAction(tr("Your cluster is not saved. It ends with this tab."), tr("Open it"),
            [this] { m_sessionStore->reopen({.page = PageLocation::cluster}); });
    // the window may navigate again at once
    QMetaObject::invokeMethod(this, &Navigation::syncHistory, Qt::QueuedConnection);
}

void Navigation::syncHistory()
{
    if (m_expectedTrailSize > 0 || m_isLinkOpening || m_reloadedOverlay)
        return;
    const auto windowTrail = m_window.pages().trail();
    const auto commonCount = std::ranges::mismatch(m_trail, windowTrail).in1 - m_trail.begin();
    const auto retainedCount = std::max<qsizetype>(commonCount, 1);
    if (m_trail.size() > retainedCount && (commonCount == windowTrail.size() || m_bar->canPush()))
        return moveInHistory(retainedCount - m_trail.size());
    if (commonCount == 0 && m_bar->canPush()) { // the visit began on another page, whose entry becomes the start page
        m_trail = windowTrail.mid(0, 1);
        m_bar->replace(entry());
    }
    while (m_trail.size() < windowTrail.size() && m_bar->canPush()) {
        m_trail << windowTrail[m_trail.size()];
        if (!m_bar->push(entry()))
            m_trail.removeLast();
    }
    m_trail.back() = windowTrail.back();
    m_bar->replace(entry());
}

void Navigation::moveInHistory(qsizetype entries)
{
    m_expectedTrailSize = m_trail.size() + entries;
    m_bar->go(int(entries));
}

AddressBar::Entry Navigation::entry() const
{
    auto location = m_trail.back();
    if (location.page == PageLocation::overlay && location.link.isEmpty())
        location = m_window.pages().location();
    auto parameters = m_urlParameters;
    parameters.lab = location.link.isEmpty() ? location.lab : QString();
    parameters.page = location.link.isEmpty() ? location.page : QString();
    if (!parameters.timing.isEmpty())
        parameters.timing = parameters.lab.isEmpty() ? m_window.homePage()->timing()
                                                     : QString::fromStdString(m_window.controller().options().timing);
    const bool isShown = m_trail.back() == m_window.pages().trail().back();
    return {.query = formatUrlParameters(parameters),
        .fragment = location.link,
        .state = serializeTrail(m_trail),
        .title = isShown ? m_window.windowTitle() : tr("HA Lab")};
}

} // namespace halab::app
