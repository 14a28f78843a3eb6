#include "gui/inspector/panel/inspector_panel.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/panel/inspector_head.h"
#include "gui/inspector/query/query_page.h"
#include "gui/kit/theme/kind_looks.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"
#include "host/vocabulary.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int refreshIntervalMs = 800;
/// The refresh delay after an event of the inspected node. It is short, so that a new silence appears at once.
constexpr int refreshSoonMs = 120;
/// The pane height, in character sizes, below which an editor page hides the node's state and actions. That page has
/// its own Restart button.
constexpr int wholeHeadFrom = 40;

/// Wraps `page` in a scroll area, so that a chart or an editor stays usable in a small window.
QWidget* scrolled(QWidget* page, QWidget* parent)
{
    auto* area = new QScrollArea(parent);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setWidget(page);
    return area;
}

} // namespace

InspectorPanel::InspectorPanel(LabAccess& controller, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
    , m_head(new InspectorHead(this))
    , m_tabs(new TabStrip(this))
    , m_stack(new QStackedWidget(this))
    , m_said(new QLabel(m_stack))
{
    setObjectName(QStringLiteral("inspectorPanel"));
    setAccessibleName(tr("Inspector"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_head->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // In a short window, only the page shrinks.
    column->addWidget(m_head);
    auto* tabRow = new QHBoxLayout;
    tabRow->setContentsMargins(16, 0, 16, 0);
    tabRow->addWidget(m_tabs);
    column->addLayout(tabRow);
    auto* line = new QFrame(this);
    line->setFixedHeight(1);
    line->setObjectName(QStringLiteral("hairline"));
    column->addWidget(line);
    column->addWidget(m_head->notes());
    m_said->setProperty("role", "muted");
    m_said->setAlignment(Qt::AlignCenter);
    m_said->setWordWrap(true);
    m_said->setMargin(24);
    m_said->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_stack->addWidget(m_said);
    makePages();
    column->addWidget(m_stack, 1);
    connect(m_head, &InspectorHead::menuWanted, this, [this](const QPoint& at) { Q_EMIT menuWanted(m_node, at); });
    connect(m_head, &InspectorHead::wideWanted, this, &InspectorPanel::wideWanted);
    connect(m_head, &InspectorHead::closeWanted, this, &InspectorPanel::closeWanted);
    connect(m_head, &InspectorHead::verbChosen, this, [this](const std::string& fault) {
        Q_EMIT commandWanted({.fault = fault, .node = m_node.toStdString(), .other = {}});
    });
    connect(m_tabs, &TabStrip::currentChanged, this, &InspectorPanel::showPage);
    m_refresh.setSingleShot(true);
    connect(&m_refresh, &QTimer::timeout, this, &InspectorPanel::refresh);
    clear();
}

void InspectorPanel::makePages()
{
    for (const auto& entry : inspectorPages()) {
        auto* view = entry.make(m_controller, m_stack);
        auto* place = entry.isLarge ? scrolled(view, m_stack) : view;
        // Keep the largest page from dictating the panel's size.
        place->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        m_stack->addWidget(place);
        m_pages.push_back({.entry = &entry, .view = view, .place = place});
        connect(view, &InspectorPage::changed, this, &InspectorPanel::refreshSoon);
        connect(view, &InspectorPage::momentWanted, this, &InspectorPanel::momentWanted);
        connect(view, &InspectorPage::marksWanted, this, &InspectorPanel::marksWanted);
        connect(view, &InspectorPage::emptied, this, [this] {
            if (auto* tab = m_tabs->button(m_tabs->current()))
                tab->setFocus(Qt::OtherFocusReason);
        });
    }
}

void InspectorPanel::setAlone(bool alone) { m_head->setAlone(alone); }

void InspectorPanel::setClosable(bool isClosable) { m_head->setClosable(isClosable); }

/// Catches up, since a hidden panel is not refreshed and its page does not count as opened.
void InspectorPanel::showEvent(QShowEvent* event)
{
    QFrame::showEvent(event);
    noteOpened();
    refresh();
}

void InspectorPanel::setReadOnly() { m_head->setReadOnly(); }

void InspectorPanel::showNothing()
{
    clear();
    say(tr("No lab is running."));
}

void InspectorPanel::showTablesAlone(bool alone)
{
    for (const auto& page : m_pages)
        page.view->showTablesAlone(alone);
}

CardList* InspectorPanel::cards() const
{
    const auto* page = m_page ? qobject_cast<CardPage*>(m_page->view) : nullptr;
    return page ? page->cards() : nullptr;
}

QueryPage* InspectorPanel::expression() const { return findChild<QueryPage*>(); }

ConfigurationPage* InspectorPanel::configuration() const { return findChild<ConfigurationPage*>(); }

void InspectorPanel::clear()
{
    m_node.clear();
    m_page = nullptr;
    m_snapshot.reset();
    m_past.reset();
    m_deliveries.clear();
    m_refresh.stop();
    for (const auto& page : m_pages)
        page.view->clear();
    showSubject();
}

const lab::NodeView* InspectorPanel::view() const
{
    const auto& snapshot = m_past ? m_past->snapshot() : m_snapshot;
    if (!snapshot)
        return nullptr;
    const auto found = std::ranges::find(snapshot->nodes, m_node.toStdString(), &lab::NodeView::name);
    return found == snapshot->nodes.end() ? nullptr : &*found;
}

bool InspectorPanel::showsApp() const
{
    const auto* node = view();
    return node && isApp(*(m_past ? m_past->snapshot() : m_snapshot), *node);
}

Subject InspectorPanel::subject() const
{
    if (showsApp())
        return lab::NodeKind::Target;
    const auto* node = view();
    return node ? Subject(node->kind) : theCluster;
}

Inspected InspectorPanel::inspected() const
{
    return {.node = m_node,
        .view = view(),
        .snapshot = m_past ? m_past->snapshot() : m_snapshot,
        .past = m_past,
        .deliveries = m_past ? m_past->deliveries() : m_deliveries};
}

void InspectorPanel::say(const QString& text)
{
    m_said->setText(text);
    m_stack->setCurrentWidget(m_said);
}

void InspectorPanel::setNode(const QString& node)
{
    if (node == m_node)
        return;
    if (showsApp()) { // The user did not choose an app's only page, so don't carry it over to the next node.
        const QSignalBlocker quiet(m_tabs);
        m_tabs->setTabs({});
    }
    m_node = node;
    showSubject();
}

void InspectorPanel::showSubject()
{
    m_page = nullptr;
    const auto* node = view();
    const bool isGuest = node && node->isGuest;
    const bool isWatched = m_snapshot && !whyReadOnly(*m_snapshot).isEmpty();
    const auto other = isWatched ? PageEntry::Where::Lab : PageEntry::Where::Elsewhere;
    QList<TabStrip::Tab> tabs;
    if (m_snapshot && !isGuest)
        for (const auto& entry : inspectorPages())
            if (isPageOf(entry, subject()) && entry.where != other && !(entry.isEditor && showsApp()))
                tabs << TabStrip::Tab{entry.id, entry.title, entry.about};
    {
        const QSignalBlocker quiet(m_tabs);
        m_tabs->setTabs(tabs);
        if (const auto last = m_lastPage.value(subject()); m_tabs->button(last))
            m_tabs->setCurrent(last);
    }
    m_tabs->setVisible(!tabs.isEmpty());
    showHeader();
    if (!tabs.isEmpty())
        return showPage(m_tabs->current());
    Q_EMIT tallWanted(false);
    say(isGuest && isWatched ? tr("HA Lab does not ask this server. It only knows it from the other servers.")
            : isGuest ? tr("This Alertmanager is not part of the lab. It joined by gossip and shares silences and the "
                           "notification log with its peers. Stop it where you started it.")
                      : tr("Click a node in the picture to inspect it."));
}

void InspectorPanel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if (m_page && m_page->entry->isEditor)
        showHeader();
}

void InspectorPanel::showHeader()
{
    m_head->showAsOf(
        m_past ? tr("As it was at %1").arg(labTime(m_past->at(), m_past->snapshot()->startedAt)) : QString());
    if (m_node.isEmpty())
        return m_page ? m_head->showTitle(tr("The whole cluster"), tr("Click a node to inspect it."))
                      : m_head->showTitle(tr("Inspector"));
    const auto* node = view();
    if (!node)
        return; // A guest node that has left.
    auto shown = *node;
    const bool isEditor = m_page && m_page->entry->isEditor;
    if (isEditor)
        shown.addressNote.clear(); // Leave that line to the editor.
    m_head->showNode(shown, *subject(), m_past != nullptr, isEditor && height() < wholeHeadFrom * Theme::letter());
    const auto& guide = m_snapshot->guide;
    const auto text = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size())
        ? QString::fromStdString(guide.steps[std::size_t(guide.currentStep)].text)
        : QString();
    QString named; // The page that the step's text names, as in “Open *Configuration*”.
    for (const auto& entry : inspectorPages()) {
        if (named.isEmpty() && isPageOf(entry, subject()) && text.contains(u'*' + entry.title + u'*'))
            named = entry.id;
        const int count = entry.count && isPageOf(entry, subject()) ? entry.count(*node) : 0;
        if (entry.count && isPageOf(entry, subject()))
            m_tabs->setTitle(entry.id, count > 0 ? QStringLiteral("%1 %2").arg(entry.title).arg(count) : entry.title);
    }
    m_tabs->setWanted(named);
}

void InspectorPanel::showPage(const QString& id)
{
    const auto found = std::ranges::find_if(
        m_pages, [&](const Page& page) { return page.entry->id == id && isPageOf(*page.entry, subject()); });
    if (found == m_pages.end() || m_page == &*found)
        return;
    m_page = &*found;
    m_lastPage[subject()] = id;
    Q_EMIT tallWanted(m_page->entry->isEditor);
    noteOpened();
    showHeader();
    m_page->view->open(inspected());
    refresh();
}

void InspectorPanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const bool isFirst = !m_snapshot;
    const bool wasApp = showsApp();
    m_snapshot = snapshot;
    if (isFirst || (view() && showsApp() != wasApp))
        return showSubject();
    if (m_past)
        return;
    showHeader();
    if (m_page && (view() || m_node.isEmpty()))
        m_page->view->follow(inspected());
}

void InspectorPanel::showPast(const PastMomentPtr& moment)
{
    const bool isBack = m_past && !moment;
    m_past = moment;
    showHeader();
    refresh();
    if (isBack)
        noteOpened();
}

/// Reports the visible page to the lab, since an exercise may wait for it. Viewing a past moment does not count.
void InspectorPanel::noteOpened()
{
    if (m_page && !m_past && isVisible())
        m_controller.noteOpened(m_node.isEmpty() ? m_page->entry->id : m_node + u'/' + m_page->entry->id);
}

void InspectorPanel::showPageOf(const Event& event)
{
    const auto* page = QString::fromStdString(event.node) == m_node ? pageOfEvent(event, subject()) : nullptr;
    if (page && m_tabs->button(page->id))
        m_tabs->setCurrent(page->id);
}

void InspectorPanel::addEvents(const lab::EventBatch& events)
{
    bool isNews = false;
    for (const auto& event : *events) {
        m_deliveries.take(event);
        const bool isChatter =
            event.kind == kind::gossipSend || event.kind == kind::gossipReceive || event.kind == kind::scrapeOk;
        isNews = isNews || (!isChatter && (m_node.isEmpty() || QString::fromStdString(event.node) == m_node));
    }
    for (const auto& page : m_pages)
        page.view->add(events);
    if (isNews && !m_past)
        refreshSoon();
}

void InspectorPanel::refreshSoon()
{
    if (!m_refresh.isActive() || m_refresh.remainingTime() > refreshSoonMs)
        m_refresh.start(refreshSoonMs);
}

void InspectorPanel::refresh()
{
    if (!isVisible() || !m_page || (!view() && !m_node.isEmpty()))
        return;
    if (m_past)
        m_refresh.stop(); // The past does not change.
    else
        m_refresh.start(refreshIntervalMs);
    if (m_past && !m_page->entry->notInPast.isEmpty())
        return say(m_page->entry->notInPast);
    m_stack->setCurrentWidget(m_page->place);
    m_page->view->show(inspected());
}

} // namespace halab::app
