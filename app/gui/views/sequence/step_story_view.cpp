#include "gui/views/sequence/step_story_view.h"

#include "gui/kit/theme/kind_looks.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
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

namespace story_view {

constexpr int linesWished = 7;
constexpr std::size_t toldMax = 10; ///< Maximum number of merged blocks listed in a tooltip or screen reader text.
/// Lab time per unit of the horizontal scroll bar.
constexpr std::chrono::milliseconds scrollUnit{100};

/// Returns the node names from cause to effect, in the topology view's left-to-right order.
std::vector<std::string> nodesInOrder(const lab::Snapshot& snapshot)
{
    std::vector<std::string> out;
    for (std::size_t column = 0; column < lab::columnCount; ++column)
        for (const auto& node : snapshot.nodes)
            if (lab::columnOf(isApp(snapshot, node) ? lab::NodeKind::Target : node.kind) == column)
                out.push_back(node.name);
    return out;
}

/// Returns one line of text for each block merged into `placed`, up to describedBlocksMax.
template <class Tell> QStringList linesOf(const PlacedBlock& one, Tell tell)
{
    QStringList lines;
    for (std::size_t i = 0; i < std::min(one.blocks.size(), toldMax); ++i)
        lines << tell(*one.blocks[i]);
    if (one.blocks.size() > toldMax)
        lines << StepStoryView::tr("and %1 more").arg(one.blocks.size() - toldMax);
    return lines;
}

} // namespace story_view

StepStoryView::StepStoryView(const lab::StoryReader& reader, QWidget* parent)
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
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_scrolledAt = m_newest; });
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, &StepStoryView::fetch);
    connect(&Theme::instance(), &Theme::changed, this, &StepStoryView::takeTheme);
    takeTheme();
}

void StepStoryView::takeTheme()
{
    m_sizes = StepStorySizes::ofFont(m_hasOwnFont ? m_font : Theme::font(0.92));
    arrange();
}

void StepStoryView::setFontOf(const QFont& font)
{
    m_font = font;
    m_hasOwnFont = true;
    takeTheme();
}

/// If the user has scrolled back, the position is preserved until a different step is shown.
void StepStoryView::showPart(const StoryPart& part, const lab::Snapshot& snapshot)
{
    using story_view::scrollUnit;
    auto* along = horizontalScrollBar();
    const bool isFollowing = along->value() == along->maximum() || part.from != m_part.from;
    const int scrolledTo = along->value();
    m_part = part;
    m_start = snapshot.startedAt;
    m_nodes = story_view::nodesInOrder(snapshot);
    m_period = m_reader.period(part.from, part.passedAt, part.until);
    along->setPageStep(int((m_period.to - m_period.from) / scrollUnit));
    along->setSingleStep(along->pageStep() / 10);
    along->setRange(0, std::max(0, int((m_period.from - m_start) / scrollUnit)));
    {
        const QSignalBlocker once(along);
        along->setValue(isFollowing ? along->maximum() : scrolledTo);
    }
    fetch();
}

void StepStoryView::clear()
{
    m_part = {};
    m_chosen = m_scrolledAt = 0;
    horizontalScrollBar()->setRange(0, 0);
    fetch();
}

void StepStoryView::fetch()
{
    m_layout = {};
    m_rows.clear();
    if (!isZero(m_part.from)) {
        const auto* along = horizontalScrollBar();
        const bool isFollowing = along->value() == along->maximum();
        m_scale.from = isFollowing ? m_period.from : m_start + along->value() * story_view::scrollUnit;
        m_scale.to = m_scale.from + (m_period.to - m_period.from);
        m_rows = m_reader.rows(m_nodes, {.from = m_scale.from, .to = m_scale.to}, m_part.until);
    }
    arrange();
}

/// Returns a row's label. A link's two names are abbreviated to save space: "alertmanager-1 – 2".
QString StepStoryView::rowName(const lab::StoryRow& row)
{
    if (row.peer.empty())
        return shownLine(row.node);
    const auto dash = row.peer.rfind('-');
    const bool isAlike = dash != std::string::npos && row.node.compare(0, dash + 1, row.peer, 0, dash + 1) == 0;
    return shownLine(row.node) + QStringLiteral(" – ") + shownLine(isAlike ? row.peer.substr(dash + 1) : row.peer);
}

qreal StepStoryView::namesWidth() const
{
    const QFontMetricsF metrics(m_sizes.font);
    qreal wide = 0;
    for (const auto& row : m_rows)
        wide = std::max(wide, metrics.horizontalAdvance(rowName(row)));
    constexpr qreal share = 0.3;
    return std::min(std::ceil(wide) + 1, viewport()->width() * share);
}

void StepStoryView::arrange()
{
    m_scale.left = edge + namesWidth() + 2 * m_sizes.padding;
    m_scale.right = std::max(m_scale.left + 1, viewport()->width() - m_sizes.margin());
    m_layout = layoutStory(m_rows, m_scale, m_part.until, viewport()->height() - m_sizes.axis, m_sizes);
    verticalScrollBar()->setPageStep(m_layout.linesInSight);
    verticalScrollBar()->setRange(0, m_layout.lines - m_layout.linesInSight); // the scroll unit is one line
    followNews();
    viewport()->update();
}

/// If the user has scrolled, the position is preserved until the next event.
void StepStoryView::followNews()
{
    const PlacedBlock* newest = nullptr;
    for (const auto& one : shown())
        if (one.shape != PlacedBlock::Shape::Tick && (!newest || one.block().event > newest->block().event))
            newest = &one;
    m_newest = newest ? newest->block().event : 0;
    if (!newest || m_newest == m_scrolledAt)
        return;
    for (const auto& one : shown()) // also keep received notifications visible if both fit
        if (one.block().kind == lab::StoryBlock::Kind::Received)
            scrollTo(one.line);
    scrollTo(newest->line);
}

void StepStoryView::scrollTo(int line)
{
    auto* down = verticalScrollBar();
    down->setValue(std::clamp(down->value(), line + 1 - m_layout.linesInSight, line));
}

qreal StepStoryView::linesTop() const { return m_sizes.axis + 1 - verticalScrollBar()->value() * m_layout.line; }

bool StepStoryView::isInSight(int line) const
{
    const int first = verticalScrollBar()->value();
    return line >= first && line < first + m_layout.linesInSight;
}

QRectF StepStoryView::boxOf(const PlacedBlock& one) const { return one.box.translated(0, linesTop()); }

/// The name is placed on the row's first visible line. Returns an empty rectangle if no line is visible.
QRectF StepStoryView::nameOf(const PlacedRow& row) const
{
    const int line = std::clamp(verticalScrollBar()->value(), row.line, row.line + row.lines - 1);
    const qreal width = m_scale.left - edge - 2 * m_sizes.padding;
    return isInSight(line) ? QRectF(edge, linesTop() + line * m_layout.line, width, m_layout.line) : QRectF();
}

QSize StepStoryView::sizeHint() const { return {900, int(m_sizes.axis + m_sizes.lineMin * story_view::linesWished)}; }

QSize StepStoryView::minimumSizeHint() const { return {240, int(m_sizes.axis + m_sizes.lineMin * 2)}; }

QString StepStoryView::spoken(const PlacedBlock& one) const
{
    const auto tell = [this](const lab::StoryBlock& block) {
        const auto who = block.peer.empty()
            ? shownLine(block.node)
            : tr("link from %1 to %2").arg(shownLine(block.node), shownLine(block.peer));
        return QStringList{labTime(block.from, m_start), who, shownLine(lab::storyLabels(block, m_part.until).front())}
            .join(QStringLiteral(", "));
    };
    return story_view::linesOf(one, tell).join(QStringLiteral("; "));
}

QString StepStoryView::toolTipOf(const PlacedBlock& one) const
{
    const auto tell = [this](const lab::StoryBlock& block) {
        return QStringLiteral("%1  %2\n%3")
            .arg(labTime(block.from, m_start), shownLine(lab::storyLabels(block, m_part.until).front()),
                shownLine(block.sentence));
    };
    return story_view::linesOf(one, tell).join(u'\n');
}

/// Tests the shapes in stacking order: marks cover bars, and bars cover the stems of ticks.
const PlacedBlock* StepStoryView::at(const QPointF& position) const
{
    const auto point = position - QPointF(0, linesTop());
    for (const auto shape : {PlacedBlock::Shape::Mark, PlacedBlock::Shape::Bar, PlacedBlock::Shape::Tick})
        for (const auto& one : shown()) {
            auto box = one.label.isEmpty() ? one.box : one.box.united(one.labelBox);
            box.setTop(one.labelBox.top());
            if (one.shape == shape && isInSight(one.line) && box.contains(point))
                return &one;
        }
    return nullptr;
}

const PlacedBlock* StepStoryView::chosen() const
{
    const auto found = std::ranges::find(shown(), m_chosen, [](const PlacedBlock& one) { return one.block().event; });
    return found == shown().end() ? nullptr : &*found;
}

void StepStoryView::choose(const PlacedBlock* one)
{
    if (!one)
        return;
    m_chosen = one->block().event;
    m_scrolledAt = m_newest;
    scrollTo(one->line);
    setAccessibleDescription(spoken(*one));
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
    viewport()->update();
}

/// Returns the block next to the selected one in its line, or nullptr. Without a selection, returns the very last
/// block.
const PlacedBlock* StepStoryView::beside(int by) const
{
    const auto& all = shown();
    const auto* now = chosen();
    if (!now)
        return all.empty() ? nullptr : &all.back();
    const auto next = now - all.data() + by;
    const bool isThere = next >= 0 && next < std::ptrdiff_t(all.size());
    return isThere && all[std::size_t(next)].line == now->line ? &all[std::size_t(next)] : nullptr;
}

/// Returns the nearest block in the next non-empty line, or nullptr.
const PlacedBlock* StepStoryView::across(int by) const
{
    const auto* now = chosen();
    if (!now)
        return beside(by);
    const PlacedBlock* nearest = nullptr;
    const auto distance = [&](const PlacedBlock& one) {
        return std::pair(std::abs(one.line - now->line), std::abs(one.box.left() - now->box.left()));
    };
    for (const auto& one : shown())
        if ((one.line - now->line) * by > 0 && (!nearest || distance(one) < distance(*nearest)))
            nearest = &one;
    return nearest;
}

void StepStoryView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return choose(beside(-1));
    case Qt::Key_Right:
        return choose(beside(1));
    case Qt::Key_Up:
        return choose(across(-1));
    case Qt::Key_Down:
        return choose(across(1));
    case Qt::Key_Home:
        return choose(shown().empty() ? nullptr : &shown().front());
    case Qt::Key_PageUp:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepSub);
    case Qt::Key_PageDown:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepAdd);
    case Qt::Key_End:
        m_scrolledAt = 0;
        horizontalScrollBar()->setValue(horizontalScrollBar()->maximum());
        return followNews();
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (const auto* one = chosen())
            Q_EMIT eventWanted(one->block().event);
        return;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void StepStoryView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (const auto* one = at(event->position())) {
        choose(one);
        Q_EMIT eventWanted(m_chosen);
        return;
    }
    for (const auto& row : rows())
        if (nameOf(row).contains(event->position())) {
            Q_EMIT nodeChosen(QString::fromStdString(row.row->node));
            return;
        }
}

void StepStoryView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isName = event->position().x() < m_scale.left;
    viewport()->setCursor(isName || at(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

/// If all rows are visible, the wheel scrolls through time.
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
    const auto* one = at(help->pos());
    QToolTip::showText(help->globalPos(), one ? toolTipOf(*one) : QString(), viewport());
    return true;
}

void StepStoryView::resizeEvent(QResizeEvent*) { arrange(); }

void StepStoryView::changeEvent(QEvent* event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        takeTheme();
}

void StepStoryView::focusInEvent(QFocusEvent*) { viewport()->update(); }

void StepStoryView::focusOutEvent(QFocusEvent*) { viewport()->update(); }

} // namespace halab::app
