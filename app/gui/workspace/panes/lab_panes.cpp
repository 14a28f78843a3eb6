#include "gui/workspace/panes/lab_panes.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/workspace/panes/edge_tab.h"
#include "gui/workspace/panes/history_panel.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QSettings>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

// Widths and heights in em (the font height). The first three are the window widths below which more panes collapse.
constexpr double allFrom = 92, pictureFrom = 70, guideFrom = 44;
constexpr double guideUsual = 24.3, guideMin = 19.3;
constexpr double inspectorUsual = 26.5, inspectorMin = 21;
constexpr double historyUsual = 17, historyMin = 8;
constexpr double pictureMin = 20, nodeHeightMin = 21;
// The calm view needs wider panes: its guide has a footer with three buttons, and its inspector one with five.
constexpr double calmGuideUsual = 27.5, calmGuideMin = 22, calmInspectorMin = 26, calmPictureMin = 28;
constexpr double storyUsual = 17, storyMin = 6, storyAndNodeFrom = 50;
constexpr double lowerPaneMin = 40; ///< Minimum width of the history or story beside a tall inspector.
constexpr double sizeMax = 200;
/// Fractions of the window: the width of a wide inspector, and the maximum heights of the history and the story.
constexpr double wideShare = 0.6, historyShare = 0.42, storyShare = 0.27;

/// Returns a pane's saved size in em, or `defaultSize` if it is missing or out of range.
double keptSize(const char* pane, double usual)
{
    const double size = QSettings().value(QStringLiteral("panes/") + QLatin1String(pane), usual).toDouble();
    return size > 0 && size <= sizeMax ? size : usual;
}

QSplitter* makeSplitter(Qt::Orientation orientation, QWidget* parent)
{
    auto* splitter = new QSplitter(orientation, parent);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    return splitter;
}

int pixels(double letters) { return qRound(letters * Theme::letter()); }

/// Returns true if an editable text field has the focus. All of Qt's text fields have a readOnly property.
bool isTyping()
{
    const auto* focus = QApplication::focusWidget();
    const auto isReadOnly = focus ? focus->property("readOnly") : QVariant();
    return isReadOnly.isValid() && !isReadOnly.toBool();
}

} // namespace

LabPanes::LabPanes(QWidget* guide, QWidget* picture, QWidget* inspector, HistoryPanel* history, QWidget* parent)
    : QWidget(parent)
    , m_guide(guide)
    , m_picture(picture)
    , m_inspector(inspector)
    , m_history(history)
    , m_guideLetters(keptSize("guide", guideUsual))
    , m_inspectorLetters(keptSize("inspector", inspectorUsual))
    , m_historyLetters(keptSize("history", historyUsual))
    , m_calmGuideLetters(keptSize("calmGuide", calmGuideUsual))
    , m_storyLetters(keptSize("story", storyUsual))
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_columns = makeSplitter(Qt::Horizontal, this);
    m_rest = new QWidget(m_columns);
    m_restColumn = new QVBoxLayout(m_rest);
    m_restColumn->setContentsMargins(0, 0, 0, 0);
    m_restColumn->setSpacing(0);
    m_rows = makeSplitter(Qt::Vertical, m_rest);
    m_middle = makeSplitter(Qt::Horizontal, m_rows);
    m_pictureRows = makeSplitter(Qt::Vertical, m_middle);
    m_pictureRows->addWidget(picture);
    m_pictureRows->setStretchFactor(0, 1);
    m_middle->addWidget(m_pictureRows);
    m_middle->addWidget(inspector);
    m_middle->setStretchFactor(0, 1);
    m_rows->addWidget(m_middle);
    m_rows->addWidget(history);
    m_rows->setStretchFactor(0, 1);
    m_edge = new EdgeTab(m_rest);
    m_edge->setObjectName(QStringLiteral("edge:node"));
    m_edge->hide();
    auto* beside = new QHBoxLayout;
    beside->setObjectName(QStringLiteral("beside"));
    beside->setSpacing(0);
    beside->addWidget(m_rows, 1);
    beside->addWidget(m_edge);
    m_restColumn->addLayout(beside, 1);
    m_columns->addWidget(guide);
    m_columns->addWidget(m_rest);
    m_columns->setStretchFactor(1, 1);
    m_column->addWidget(m_columns, 1);

    m_tabRow = new QWidget(m_rest);
    m_tabRow->setObjectName(QStringLiteral("pageTabs"));
    auto* row = new QHBoxLayout(m_tabRow);
    row->setContentsMargins(8, 4, 8, 4);
    m_tabs = new TabStrip(m_tabRow, TabStrip::Look::Segments);
    row->addWidget(m_tabs);
    row->addStretch(1);
    m_restColumn->insertWidget(0, m_tabRow);
    m_tabRow->hide();

    history->setFolded(QSettings().value(QStringLiteral("panes/historyFolded"), false).toBool());
    for (auto* splitter : {m_columns, m_middle, m_rows, m_pictureRows})
        connect(splitter, &QSplitter::splitterMoved, this, &LabPanes::keepSizes);
    connect(history, &HistoryPanel::foldedChanged, this, [this](bool folded) {
        QSettings().setValue(QStringLiteral("panes/historyFolded"), folded);
        arrange();
    });
    connect(history, &HistoryPanel::titlesChanged, this, &LabPanes::fillTabs);
    connect(m_edge, &EdgeTab::toggled, this, &LabPanes::showPanes);
    connect(m_tabs, &TabStrip::currentChanged, this, &LabPanes::showPanes);
    connect(&Theme::instance(), &Theme::changed, this, &LabPanes::arrange);
    m_guideTitle = tr("Guide");
    setNode({});
}

LabPanes::Fold LabPanes::foldFor(double letters)
{
    return letters >= allFrom    ? Fold::Nothing
        : letters >= pictureFrom ? Fold::Inspector
        : letters >= guideFrom   ? Fold::Pages
                                 : Fold::Everything;
}

/// The calm view never uses the edge tab: its inspector opens beside the topology instead.
LabPanes::Fold LabPanes::wantedFold() const
{
    const auto fold = isEmbedded() ? Fold::Pages : foldFor(double(width()) / Theme::letter());
    return m_isCalm && fold == Fold::Inspector ? Fold::Nothing : fold;
}

bool LabPanes::isRoomy() const
{
    const bool isTaken = m_isWide && !m_inspector->isHidden(); // a closed inspector takes no space
    return !isTaken && m_fold == Fold::Nothing && foldFor(double(width()) / Theme::letter()) == Fold::Nothing;
}

void LabPanes::setStory(QWidget* story)
{
    m_story = story;
    rows()->addWidget(story);
    fillTabs();
    showPanes();
}

void LabPanes::setCover(QWidget* cover)
{
    if (cover == m_cover)
        return;
    if (m_cover)
        m_cover->hide();
    m_cover = cover;
    auto* beside = m_rest->findChild<QHBoxLayout*>(QStringLiteral("beside"));
    if (cover && beside->indexOf(cover) < 0)
        beside->insertWidget(0, cover, 1);
    if (cover)
        m_edge->setChecked(false);
    showPanes();
    if (cover)
        cover->show();
}

void LabPanes::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    fillTabs();
    if (m_fold == wantedFold())
        showPanes();
    else
        arrange();
}

void LabPanes::openNode(bool isOpen)
{
    if (!m_isCalm)
        return;
    m_isNodeOpen = isOpen;
    if (isTabbed() && (isOpen || m_tabs->current() == u"node"))
        m_tabs->setCurrent(isOpen ? QStringLiteral("node") : QStringLiteral("picture"));
    showPanes();
}

bool LabPanes::isHistory(const QString& page) const
{
    const auto& pages = m_history->pages();
    return std::any_of(pages.begin(), pages.end(), [&](const HistoryPanel::Page& one) { return one.id == page; });
}

void LabPanes::setNode(const QString& name)
{
    m_node = name;
    const auto title = name.isEmpty() ? tr("Cluster") : shownName(name);
    m_edge->setText(title);
    m_edge->setAccessibleName(name.isEmpty() ? tr("Inspector") : tr("Inspector: %1").arg(title));
    m_edge->setToolTip(
        tr("Open or close the panel of %1 (Ctrl+2)").arg(name.isEmpty() ? tr("the cluster") : shownLine(name)));
    m_edge->update();
    fillTabs();
}

void LabPanes::setGuideTitle(const QString& title)
{
    m_guideTitle = title;
    fillTabs();
}

void LabPanes::setHasGuide(bool hasGuide)
{
    m_hasGuide = hasGuide;
    showPanes();
}

void LabPanes::fillTabs()
{
    QList<TabStrip::Tab> tabs;
    if (m_fold == Fold::Everything)
        tabs.append({QStringLiteral("guide"), m_guideTitle});
    tabs.append({QStringLiteral("picture"), tr("Picture")});
    tabs.append({QStringLiteral("node"), m_node.isEmpty() ? tr("Cluster") : shownName(m_node)});
    if (m_isCalm && m_story)
        tabs.append({QStringLiteral("story"), tr("Story")});
    for (const auto& page : m_history->pages())
        if (!m_isCalm)
            tabs.append({page.id, page.title});
    QStringList ids;
    for (const auto& tab : tabs)
        ids << tab.id;
    if (std::exchange(m_tabIds, ids) != ids)
        return m_tabs->setTabs(tabs);
    for (const auto& tab : tabs) // only update the titles, so that the focused tab isn't recreated
        m_tabs->setTitle(tab.id, tab.title);
}

bool LabPanes::showPage(const QString& id)
{
    if (id != u"guide" && id != u"picture" && id != u"node" && !isHistory(id))
        return false;
    if (id == u"guide" && isStacked())
        return showPage(QStringLiteral("picture")); // the guide is below the topology
    if (m_isCalm && isHistory(id))
        Q_EMIT detailsWanted();
    if (m_isCalm && id == u"node")
        openNode(true);
    if (isTabbed() && m_tabs->button(id))
        m_tabs->setCurrent(id);
    if (m_fold == Fold::Inspector && (id == u"node" || id == u"picture"))
        m_edge->setChecked(id == u"node");
    if (!isTabbed() && isHistory(id))
        m_history->showPage(id);
    return true;
}

void LabPanes::widenInspector(bool wide)
{
    m_isWide = wide;
    showPanes();
}

void LabPanes::heightenInspector(bool tall)
{
    if (std::exchange(m_wantsTall, tall) != tall)
        arrange();
}

/// At the other collapse levels the inspector has the full height anyway.
bool LabPanes::isTall() const { return m_wantsTall && m_fold == Fold::Nothing && !m_inspector->isHidden(); }

bool LabPanes::hasRoomBelow() const
{
    return !isTall() || width() - guideWidth() - inspectorWidth() >= pixels(lowerPaneMin);
}

/// Moves the history and story to the right splitter. The inspector isn't reparented, so it keeps its position and the
/// focus.
void LabPanes::placeLowerPanes()
{
    for (auto* pane : {static_cast<QWidget*>(m_history), m_story}) {
        if (!pane || pane->parentWidget() == rows())
            continue;
        auto* focus = QApplication::focusWidget();
        rows()->addWidget(pane);
        if (pane->isAncestorOf(focus))
            focus->setFocus(Qt::OtherFocusReason);
    }
}

QList<QWidget*> LabPanes::stops() const
{
    const auto page = m_tabs->current();
    auto* shown = page == u"guide" ? m_guide
        : page == u"picture"       ? m_picture
        : page == u"node"          ? m_inspector
        : page == u"story"         ? m_story
                                   : static_cast<QWidget*>(m_history);
    if (m_cover && m_fold != Fold::Everything)
        return {m_guide, m_cover};
    if (m_cover && page != u"guide")
        shown = m_cover;
    switch (m_fold) {
    case Fold::Nothing:
        break;
    case Fold::Inspector:
        return {m_guide, m_picture, m_edge->isChecked() ? m_inspector : static_cast<QWidget*>(m_edge), m_history};
    case Fold::Pages:
        return {m_guide, m_tabRow, shown};
    case Fold::Everything:
        return {m_tabRow, shown};
    }
    if (!m_isCalm)
        return {m_guide, m_picture, m_inspector, m_history};
    QList<QWidget*> stops{m_guide, m_picture};
    if (m_isNodeOpen)
        stops << m_inspector;
    if (hasStory())
        stops << m_story;
    return stops;
}

bool LabPanes::showsGuide() const { return m_guide->isVisibleTo(this); }

bool LabPanes::showsPicture() const
{
    return m_picture->isVisibleTo(this) && !(m_fold == Fold::Inspector && m_edge->isChecked());
}

/// Returns true if the story should be visible. A short window cannot fit both the story and an open node.
bool LabPanes::hasStory() const
{
    if (!m_isCalm || !m_story || !hasRoomBelow())
        return false;
    return isTabbed() ? m_tabs->current() == u"story" : !m_isNodeOpen || height() >= pixels(storyAndNodeFrom);
}

QString LabPanes::pageWith(const QWidget* widget) const
{
    if (!widget)
        return {};
    if (m_guide->isAncestorOf(widget))
        return QStringLiteral("guide");
    if (m_picture->isAncestorOf(widget))
        return QStringLiteral("picture");
    if (m_inspector->isAncestorOf(widget))
        return QStringLiteral("node");
    if (m_story && m_story->isAncestorOf(widget))
        return QStringLiteral("story");
    return m_history->isAncestorOf(widget) ? m_history->currentPage() : QString();
}

/// Keeps the focused widget's pane visible, and restores the focus afterwards.
void LabPanes::setFold(Fold fold)
{
    if (fold == m_fold)
        return;
    auto* focus = QApplication::focusWidget();
    const auto page = pageWith(focus);
    m_fold = fold;
    if (fold == Fold::Inspector) {
        m_inspector->setParent(this); // overlay the other panes
    } else if (m_inspector->parentWidget() == this) {
        m_middle->insertWidget(1, m_inspector);
    }
    setLook(m_inspector, "floats", fold == Fold::Inspector ? QStringLiteral("true") : QString());
    auto* place = fold == Fold::Everything ? m_column : m_restColumn;
    if (place->indexOf(m_tabRow) < 0)
        place->insertWidget(0, m_tabRow);
    fillTabs();
    if (fold == Fold::Everything && page.isEmpty())
        m_tabs->setCurrent(QStringLiteral("guide")); // with a single pane, start with the instructions
    else if (m_tabs->button(page))
        m_tabs->setCurrent(page);
    m_edge->setChecked(page == u"node");
    showPanes();
    if (!page.isEmpty()) // otherwise `focus` may be a tab that has just been deleted
        focus->setFocus(Qt::OtherFocusReason);
    Q_EMIT foldChanged();
}

void LabPanes::showPanes()
{
    const auto page = m_tabs->current();
    const bool alone = m_fold == Fold::Everything;
    const bool floats = m_fold == Fold::Inspector;
    const bool inHistory = isTabbed() && isHistory(page);
    if (inHistory && m_history->currentPage() != page)
        m_history->tabs()->setCurrent(page);
    m_history->setLook(!isTabbed() ? HistoryPanel::Look::Panel
            : inHistory            ? HistoryPanel::Look::Page
                                   : HistoryPanel::Look::TimeLine);
    m_tabRow->setVisible(isTabbed() && (alone || !m_cover) && (!isEmbedded() || page != u"picture"));
    m_rows->setVisible(!m_cover);
    const bool needsAll = (m_fold == Fold::Pages && m_isWide && page == u"node") || (isStacked() && page != u"picture");
    m_guide->setVisible(alone ? page == u"guide" : m_hasGuide && !needsAll);
    m_rest->setVisible(!alone || page != u"guide");
    m_middle->setVisible(!inHistory && !(isTabbed() && page == u"story"));
    m_pictureRows->setVisible(!isTabbed() || page == u"picture");
    m_inspector->setVisible(floats ? m_edge->isChecked() : isTabbed() ? page == u"node" : !m_isCalm || m_isNodeOpen);
    m_edge->setVisible(floats && !m_cover);
    arrange();
}

void LabPanes::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    isEmbedded() ? showPanes() : arrange();
}

/// A hidden widget doesn't lay out its children, so their sizes may be stale.
void LabPanes::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    arrange();
}

/// Esc closes an inspector that overlays the topology or opened beside it. It doesn't while the user is typing: Esc is
/// then meant to dismiss a completion, and further keys would reach the topology, where they could stop a node.
void LabPanes::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape || isTyping())
        return QWidget::keyPressEvent(event);
    if (m_isCalm && m_inspector->isVisible())
        return Q_EMIT closeWanted();
    if (m_fold != Fold::Inspector || !m_edge->isChecked())
        return QWidget::keyPressEvent(event);
    m_edge->setChecked(false);
    m_edge->setFocus(Qt::OtherFocusReason);
}

void LabPanes::arrange()
{
    if (const auto fold = wantedFold(); fold != m_fold)
        return setFold(fold); // calls this function again
    // In a very short window, only the topology tab keeps the timeline; the inspector needs the space.
    const bool hasTimeLine =
        m_history->timeLine() && (m_tabs->current() == u"picture" || height() >= pixels(nodeHeightMin));
    const auto edges = m_tabRow->layout()->contentsMargins();
    m_tabs->setRoom(width() - (m_fold == Fold::Pages ? guideWidth() : 0) - edges.left() - edges.right());
    placeLowerPanes();
    m_history->setVisible(
        !m_isCalm && hasRoomBelow() && (m_history->look() != HistoryPanel::Look::TimeLine || hasTimeLine));
    if (m_story)
        m_story->setVisible(hasStory());
    m_guide->setMinimumWidth(leastGuide());
    m_inspector->setMinimumWidth(m_fold == Fold::Nothing ? leastInspector() : 0);
    const int guide = guideWidth(), middle = std::max(1, width() - guide);
    m_columns->setSizes({guide, middle});
    stack();
    if (m_fold == Fold::Nothing)
        m_middle->setSizes({std::max(1, middle - inspectorWidth()), inspectorWidth()});
    const int history = m_isCalm ? 0 : historyHeight(), story = m_isCalm ? storyHeight() : 0;
    rows()->setSizes({std::max(1, height() - history - story), history, story});
    placeInspector();
    const bool opensBeside = m_isCalm && m_fold == Fold::Nothing && !m_isWide;
    const QSize room(inspectorWidth() + m_middle->handleWidth(), m_story && !hasStory() ? story + 1 : 0);
    Q_EMIT panelRoomChanged(opensBeside ? room : QSize(0, 0), m_isNodeOpen);
    Q_EMIT arranged();
}

bool LabPanes::isStacked() const
{
    constexpr double besideFrom = 46; // in em
    return isEmbedded() && width() < pixels(besideFrom);
}

void LabPanes::stack()
{
    constexpr double pictureShare = 0.45;
    if (const int place = isStacked() ? 1 : 0; m_columns->indexOf(m_guide) != place) {
        m_columns->setOrientation(isStacked() ? Qt::Vertical : Qt::Horizontal);
        m_columns->insertWidget(place, m_guide);
        return arrange();
    }
    if (const int picture = int(height() * pictureShare); isStacked())
        m_columns->setSizes({picture, height() - picture});
}

int LabPanes::guideWidth() const
{
    if (isStacked() || !m_hasGuide)
        return 0;
    const double letters = isRoomy() ? (m_isCalm ? m_calmGuideLetters : m_guideLetters) : 0;
    return std::min(std::max(pixels(letters), leastGuide()), width() / 2);
}

int LabPanes::inspectorWidth() const
{
    if (m_isWide)
        return int(width() * wideShare);
    const int most = width() - guideWidth() - pixels(m_isCalm ? calmPictureMin : pictureMin);
    return isRoomy() ? std::min(pixels(m_inspectorLetters), std::max(leastInspector(), most)) : leastInspector();
}

int LabPanes::leastInspector() const { return pixels(m_isCalm ? calmInspectorMin : inspectorMin); }

/// The guide's fields and icons don't shrink with the font.
int LabPanes::leastGuide() const
{
    constexpr int ofItsFields = 214;
    return std::max(pixels(m_isCalm ? calmGuideMin : guideMin), ofItsFields);
}

int LabPanes::historyHeight() const
{
    const bool hasPage = m_history->look() == HistoryPanel::Look::Panel && !m_history->isFolded();
    return hasPage
        ? timeLineHeight() + std::min(pixels(std::max(m_historyLetters, historyMin)), int(height() * historyShare))
        : m_history->sizeHint().height();
}

int LabPanes::storyHeight() const
{
    return std::min(pixels(std::max(m_storyLetters, storyMin)), int(height() * storyShare));
}

/// Positions the floating inspector over the topology, next to the edge tab. It extends to the bottom to make the most
/// of a short window.
void LabPanes::placeInspector()
{
    if (m_fold != Fold::Inspector)
        return;
    const QRect room(m_rows->mapTo(this, QPoint()), m_rows->size());
    const int wide = m_isWide ? room.width() : std::min(pixels(m_inspectorLetters), room.width());
    m_inspector->setGeometry(room.right() + 1 - wide, room.top(), wide, room.height());
    m_inspector->raise();
}

int LabPanes::timeLineHeight() const { return m_history->timeLine() ? m_history->timeLine()->sizeHint().height() : 0; }

/// Called when the user moves a splitter. Temporary sizes, caused by a wide inspector or collapsed panes, are not
/// saved.
void LabPanes::keepSizes()
{
    if (sender() == m_columns && isRoomy())
        m_isCalm ? keep("calmGuide", m_calmGuideLetters, m_guide->width())
                 : keep("guide", m_guideLetters, m_guide->width());
    else if (sender() == m_middle && isRoomy())
        keep("inspector", m_inspectorLetters, m_inspector->width());
    else if (sender() == rows() && m_isCalm && hasStory())
        keep("story", m_storyLetters, m_story->height());
    else if (sender() == rows() && !m_isCalm && !m_history->isFolded() && !isTabbed())
        keep("history", m_historyLetters, m_history->height() - timeLineHeight());
    placeInspector();
}

/// Converts `size` from pixels to em, and stores it in `sizeEm` and in the settings.
void LabPanes::keep(const char* pane, double& letters, int size)
{
    letters = double(size) / Theme::letter();
    QSettings().setValue(QStringLiteral("panes/") + QLatin1String(pane), letters);
}

} // namespace halab::app
