#include "gui/views/sequence/step_story_view.h"

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/views/sequence/step_story_accessible.h"

#include <QAccessible>
#include <QCoreApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QToolTip>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr int preferredLineCount = 7;
/// Timeline items that lack space are drawn as one merged item. Its tooltip and screen reader text list at most this
/// many of the original items.
constexpr std::size_t describedBlocksMax = 10;
/// Lab time per unit of the horizontal scroll bar.
constexpr std::chrono::milliseconds scrollUnit{100};

/// Returns the node names in the topology view's left-to-right order. That order follows an alert from its cause to its
/// effect, from scrape targets to receivers.
std::vector<std::string> nodesInOrder(const lab::Snapshot& snapshot)
{
    std::vector<std::string> out;
    for (std::size_t column = 0; column < lab::columnCount; ++column)
        for (const auto& node : snapshot.nodes)
            if (lab::columnOf(actsAsScrapeTarget(snapshot, node) ? lab::NodeKind::Target : node.kind) == column)
                out.push_back(node.name);
    return out;
}

/// Returns one line of text for each timeline entry that was merged into the shape `placed`. After describedBlocksMax
/// lines, ends with "and N more".
template <class Formatter> QStringList describeMergedBlocks(const PlacedBlock& placed, Formatter format)
{
    QStringList lines;
    for (std::size_t i = 0; i < std::min(placed.blocks.size(), describedBlocksMax); ++i)
        lines << format(*placed.blocks[i]);
    if (placed.blocks.size() > describedBlocksMax)
        lines << StepStoryView::tr("and %1 more").arg(placed.blocks.size() - describedBlocksMax);
    return lines;
}

} // namespace

StepStoryView::StepStoryView(const lab::StoryBuilder& reader, QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_reader(reader)
{
    installStoryAccessible();
    setObjectName(QStringLiteral("stepStoryView"));
    setAccessibleName(tr("The story of this step, with one row for each node"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    horizontalScrollBar()->setRange(0, 0);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_newestEventAtScroll = m_newestEvent; });
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, &StepStoryView::loadRows);
    connect(&Theme::instance(), &Theme::changed, this, &StepStoryView::applyTheme);
    applyTheme();
}

void StepStoryView::applyTheme()
{
    m_sizes = StepStorySizes::fromFont(m_hasCustomFont ? m_customFont : Theme::font(0.92));
    updateLayout();
}

void StepStoryView::setCustomFont(const QFont& font)
{
    m_customFont = font;
    m_hasCustomFont = true;
    applyTheme();
}

/// Displays the time range `part`. If the user has scrolled back in time, keeps that scroll position until a different
/// step is shown.
void StepStoryView::showPart(const StoryPart& part, const lab::Snapshot& snapshot)
{
    auto* timeScrollBar = horizontalScrollBar();
    const bool isFollowing = timeScrollBar->value() == timeScrollBar->maximum() || part.from != m_part.from;
    const int scrolledTo = timeScrollBar->value();
    m_part = part;
    m_labStartTime = snapshot.startedAt;
    m_nodes = nodesInOrder(snapshot);
    m_period = m_reader.period(part.from, part.passedAt, part.until);
    timeScrollBar->setPageStep(int((m_period.to - m_period.from) / scrollUnit));
    timeScrollBar->setSingleStep(timeScrollBar->pageStep() / 10);
    timeScrollBar->setRange(0, std::max(0, int((m_period.from - m_labStartTime) / scrollUnit)));
    {
        const QSignalBlocker blocker(timeScrollBar);
        timeScrollBar->setValue(isFollowing ? timeScrollBar->maximum() : scrolledTo);
    }
    loadRows();
}

void StepStoryView::clear()
{
    m_part = {};
    m_selectedEvent = m_newestEventAtScroll = 0;
    horizontalScrollBar()->setRange(0, 0);
    loadRows();
}

void StepStoryView::loadRows()
{
    m_layout = {};
    m_rows.clear();
    if (!isZero(m_part.from)) {
        const auto* timeScrollBar = horizontalScrollBar();
        const bool isFollowing = timeScrollBar->value() == timeScrollBar->maximum();
        m_scale.from = isFollowing ? m_period.from : m_labStartTime + timeScrollBar->value() * scrollUnit;
        m_scale.to = m_scale.from + (m_period.to - m_period.from);
        m_rows = m_reader.rows(m_nodes, {.from = m_scale.from, .to = m_scale.to}, m_part.until);
    }
    updateLayout();
}

/// Returns a row's label. A link's two names are abbreviated to save space: "alertmanager-1 – 2".
QString StepStoryView::rowName(const lab::StoryRow& row)
{
    if (row.peer.empty())
        return sanitizeLine(row.node);
    const auto dash = row.peer.rfind('-');
    const bool hasSamePrefix = dash != std::string::npos && row.node.compare(0, dash + 1, row.peer, 0, dash + 1) == 0;
    return sanitizeLine(row.node) + QStringLiteral(" – ") +
        sanitizeLine(hasSamePrefix ? row.peer.substr(dash + 1) : row.peer);
}

qreal StepStoryView::nameColumnWidth() const
{
    const QFontMetricsF metrics(m_sizes.font);
    qreal widest = 0;
    for (const auto& row : m_rows)
        widest = std::max(widest, metrics.horizontalAdvance(rowName(row)));
    constexpr qreal widthFractionMax = 0.3;
    return std::min(std::ceil(widest) + 1, viewport()->width() * widthFractionMax);
}

void StepStoryView::updateLayout()
{
    m_scale.left = leftMargin + nameColumnWidth() + 2 * m_sizes.padding;
    m_scale.right = std::max(m_scale.left + 1, viewport()->width() - m_sizes.rightMargin());
    m_layout = layoutStory(m_rows, m_scale, m_part.until, viewport()->height() - m_sizes.axisHeight, m_sizes);
    verticalScrollBar()->setPageStep(m_layout.visibleLineCount);
    verticalScrollBar()->setRange(0, m_layout.lineCount - m_layout.visibleLineCount); // the scroll unit is one line
    scrollToNewestBlock();
    viewport()->update();
}

/// Scrolls vertically to the newest timeline entry. Does nothing if the user has scrolled since that entry appeared.
void StepStoryView::scrollToNewestBlock()
{
    const PlacedBlock* newest = nullptr;
    for (const auto& placed : placedBlocks())
        if (placed.shape != PlacedBlock::Shape::Tick && (!newest || placed.block().event > newest->block().event))
            newest = &placed;
    m_newestEvent = newest ? newest->block().event : 0;
    if (!newest || m_newestEvent == m_newestEventAtScroll)
        return;
    for (const auto& placed : placedBlocks()) // also keep received notifications visible if both fit
        if (placed.block().kind == lab::StoryBlock::Kind::Received)
            scrollToLine(placed.line);
    scrollToLine(newest->line);
}

void StepStoryView::scrollToLine(int line)
{
    auto* scrollBar = verticalScrollBar();
    scrollBar->setValue(std::clamp(scrollBar->value(), line + 1 - m_layout.visibleLineCount, line));
}

qreal StepStoryView::linesTop() const
{
    return m_sizes.axisHeight + 1 - verticalScrollBar()->value() * m_layout.lineHeight;
}

bool StepStoryView::isLineVisible(int line) const
{
    const int first = verticalScrollBar()->value();
    return line >= first && line < first + m_layout.visibleLineCount;
}

QRectF StepStoryView::boxOf(const PlacedBlock& placed) const { return placed.box.translated(0, linesTop()); }

/// Returns the rectangle for the row's name, on the row's first visible line. Returns an empty rectangle if none of its
/// lines is visible.
QRectF StepStoryView::nameBoxOf(const PlacedStoryRow& row) const
{
    const int line = std::clamp(verticalScrollBar()->value(), row.firstLine, row.firstLine + row.lineCount - 1);
    const qreal width = m_scale.left - leftMargin - 2 * m_sizes.padding;
    return isLineVisible(line) ? QRectF(leftMargin, linesTop() + line * m_layout.lineHeight, width, m_layout.lineHeight)
                               : QRectF();
}

QSize StepStoryView::sizeHint() const
{
    return {900, int(m_sizes.axisHeight + m_sizes.lineHeightMin * preferredLineCount)};
}

QSize StepStoryView::minimumSizeHint() const { return {240, int(m_sizes.axisHeight + m_sizes.lineHeightMin * 2)}; }

QString StepStoryView::accessibleText(const PlacedBlock& placed) const
{
    const auto format = [this](const lab::StoryBlock& block) {
        const auto subject = block.peer.empty()
            ? sanitizeLine(block.node)
            : tr("link from %1 to %2").arg(sanitizeLine(block.node), sanitizeLine(block.peer));
        return QStringList{
            labTime(block.from, m_labStartTime), subject, sanitizeLine(lab::storyLabels(block, m_part.until).front())}
            .join(QStringLiteral(", "));
    };
    return describeMergedBlocks(placed, format).join(QStringLiteral("; "));
}

QString StepStoryView::toolTipOf(const PlacedBlock& placed) const
{
    const auto format = [this](const lab::StoryBlock& block) {
        return QStringLiteral("%1  %2\n%3")
            .arg(labTime(block.from, m_labStartTime), sanitizeLine(lab::storyLabels(block, m_part.until).front()),
                sanitizeLine(block.sentence));
    };
    return describeMergedBlocks(placed, format).join(u'\n');
}

/// Returns the topmost timeline item at `position`, or nullptr. From top to bottom, the order is event icons, bars, and
/// vertical tick lines.
const PlacedBlock* StepStoryView::blockAt(const QPointF& position) const
{
    const auto point = position - QPointF(0, linesTop());
    for (const auto shape : {PlacedBlock::Shape::Mark, PlacedBlock::Shape::Bar, PlacedBlock::Shape::Tick})
        for (const auto& placed : placedBlocks()) {
            auto box = placed.label.isEmpty() ? placed.box : placed.box.united(placed.labelBox);
            box.setTop(placed.labelBox.top());
            if (placed.shape == shape && isLineVisible(placed.line) && box.contains(point))
                return &placed;
        }
    return nullptr;
}

const PlacedBlock* StepStoryView::selectedBlock() const
{
    const auto found = std::ranges::find(
        placedBlocks(), m_selectedEvent, [](const PlacedBlock& placed) { return placed.block().event; });
    return found == placedBlocks().end() ? nullptr : &*found;
}

void StepStoryView::selectBlock(const PlacedBlock* placed)
{
    if (!placed)
        return;
    m_selectedEvent = placed->block().event;
    m_newestEventAtScroll = m_newestEvent;
    scrollToLine(placed->line);
    setAccessibleDescription(accessibleText(*placed));
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
    viewport()->update();
}

/// Returns the timeline entry to the left (-1) or right (1) of the selected entry, or nullptr at the end of the line.
/// If nothing is selected, returns the last entry of the layout.
const PlacedBlock* StepStoryView::horizontalNeighbour(int direction) const
{
    const auto& blocks = placedBlocks();
    const auto* current = selectedBlock();
    if (!current)
        return blocks.empty() ? nullptr : &blocks.back();
    const auto next = current - blocks.data() + direction;
    const bool isInRange = next >= 0 && next < std::ptrdiff_t(blocks.size());
    return isInRange && blocks[std::size_t(next)].line == current->line ? &blocks[std::size_t(next)] : nullptr;
}

/// Returns the timeline entry above (`direction` = -1) or below (1) the selected entry, or nullptr. Picks the
/// horizontally closest entry in the nearest non-empty row. If nothing is selected, returns the last entry of the
/// layout.
const PlacedBlock* StepStoryView::verticalNeighbour(int direction) const
{
    const auto* current = selectedBlock();
    if (!current)
        return horizontalNeighbour(direction);
    const PlacedBlock* nearest = nullptr;
    const auto distance = [&](const PlacedBlock& placed) {
        return std::pair(std::abs(placed.line - current->line), std::abs(placed.box.left() - current->box.left()));
    };
    for (const auto& placed : placedBlocks())
        if ((placed.line - current->line) * direction > 0 && (!nearest || distance(placed) < distance(*nearest)))
            nearest = &placed;
    return nearest;
}

void StepStoryView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return selectBlock(horizontalNeighbour(-1));
    case Qt::Key_Right:
        return selectBlock(horizontalNeighbour(1));
    case Qt::Key_Up:
        return selectBlock(verticalNeighbour(-1));
    case Qt::Key_Down:
        return selectBlock(verticalNeighbour(1));
    case Qt::Key_Home:
        return selectBlock(placedBlocks().empty() ? nullptr : &placedBlocks().front());
    case Qt::Key_PageUp:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepSub);
    case Qt::Key_PageDown:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepAdd);
    case Qt::Key_End:
        m_newestEventAtScroll = 0;
        horizontalScrollBar()->setValue(horizontalScrollBar()->maximum());
        return scrollToNewestBlock();
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (const auto* placed = selectedBlock())
            Q_EMIT eventRequested(placed->block().event);
        return;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void StepStoryView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (const auto* placed = blockAt(event->position())) {
        selectBlock(placed);
        Q_EMIT eventRequested(m_selectedEvent);
        return;
    }
    for (const auto& row : rows())
        if (nameBoxOf(row).contains(event->position())) {
            Q_EMIT nodeSelected(QString::fromStdString(row.row->node));
            return;
        }
}

void StepStoryView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isOverNames = event->position().x() < m_scale.left;
    viewport()->setCursor(isOverNames || blockAt(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

/// Scrolls vertically if some rows are out of view, and otherwise scrolls through time.
void StepStoryView::wheelEvent(QWheelEvent* event)
{
    if (verticalScrollBar()->maximum() > 0)
        return QAbstractScrollArea::wheelEvent(event);
    QCoreApplication::sendEvent(horizontalScrollBar(), event);
}

bool StepStoryView::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto* placed = blockAt(help->pos());
    QToolTip::showText(help->globalPos(), placed ? toolTipOf(*placed) : QString(), viewport());
    return true;
}

void StepStoryView::resizeEvent(QResizeEvent*) { updateLayout(); }

void StepStoryView::changeEvent(QEvent* event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        applyTheme();
}

void StepStoryView::focusInEvent(QFocusEvent*) { viewport()->update(); }

void StepStoryView::focusOutEvent(QFocusEvent*) { viewport()->update(); }

} // namespace halab::app
