#include "sequence/step_story_view.h"

#include "sequence/step_story_accessible.h"
#include "theme/theme.h"
#include "widgets/lab_time.h"
#include "widgets/shown_text.h"

#include <QAccessible>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal storyEdge = 12; ///< left of the names, and right of the lanes
constexpr int rowsWished = 4;

using StoryKind = lab::StoryBlock::Kind;

struct BlockLook {
    enum class Ground { Soft, Full, Line };
    const char* meaning;
    Ground ground;
};

BlockLook blockLook(const lab::StoryBlock& block)
{
    using enum BlockLook::Ground;
    if (block.isFailed)
        return {"alert", Line};
    switch (block.kind) {
    case StoryKind::Stopped:
    case StoryKind::Killed:
    case StoryKind::Paused:
        return {"", Soft};
    case StoryKind::Back:
    case StoryKind::TargetBack:
        return {"ok", Line};
    case StoryKind::Resolved:
    case StoryKind::Dropped:
        return {"ok", Soft};
    case StoryKind::Link: // whole again, it lasts no longer
        return block.from == block.to ? BlockLook{"ok", Line} : BlockLook{"alert", Soft};
    case StoryKind::Pending:
        return {"alert", Soft};
    case StoryKind::Firing:
        return {"alert", Full};
    case StoryKind::Failed:
    case StoryKind::Undelivered:
    case StoryKind::Target:
        return {"alert", Line};
    case StoryKind::GroupWait:
        return {"pending", Soft};
    case StoryKind::TurnWait:
    case StoryKind::Silence:
        return {"gossip", Soft};
    case StoryKind::NotSent:
    case StoryKind::LostPeer:
        return {"gossip", Line};
    case StoryKind::Notification:
        return {"notification", Full};
    case StoryKind::Received:
        return {"notification", Line};
    case StoryKind::Changed:
    case StoryKind::Skewed:
    case StoryKind::Samples:
        break;
    }
    return {"", Line};
}

/// "alertmanager-1 – 2": a link has two names, and little room.
QString rowName(const lab::StoryRow& row)
{
    if (row.peer.empty())
        return shownLine(row.node);
    const auto dash = row.peer.rfind('-');
    const bool isAlike = dash != std::string::npos && row.node.compare(0, dash + 1, row.peer, 0, dash + 1) == 0;
    return shownLine(row.node) + QStringLiteral(" – ") + shownLine(isAlike ? row.peer.substr(dash + 1) : row.peer);
}

} // namespace

StepStoryView::StepStoryView(QWidget* parent)
    : QAbstractScrollArea(parent)
{
    installStoryAccessible();
    setObjectName(QStringLiteral("stepStoryView"));
    setAccessibleName(tr("The story of this step, with one row for each node"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] {
        const bool wasFollowing = m_isFollowing;
        noteScrolling();
        if (m_isFollowing != wasFollowing) // the bar has not moved yet
            QMetaObject::invokeMethod(this, &StepStoryView::arrange, Qt::QueuedConnection);
    });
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

void StepStoryView::showSections(std::vector<StorySection> sections, Time start)
{
    m_sections = std::move(sections);
    m_start = start;
    arrange();
}

qreal StepStoryView::namesWidth() const
{
    const QFontMetricsF metrics(m_sizes.names);
    qreal wide = 0;
    for (const auto& section : m_sections)
        for (const auto& row : section.rows)
            wide = std::max(wide, metrics.horizontalAdvance(rowName(row)));
    constexpr qreal share = 0.3;
    return std::min(wide + 2 * m_sizes.padding, viewport()->width() * share) + storyEdge;
}

void StepStoryView::arrange()
{
    m_lines.clear();
    m_shown.clear();
    const qreal left = namesWidth(), width = std::max(1.0, viewport()->width() - left - storyEdge);
    qreal top = 0, overflow = 0;
    for (const auto& section : m_sections) {
        m_nowTop = top;
        if (!section.title.isEmpty()) {
            m_lines.push_back({.row = nullptr, .title = section.title, .top = top, .height = m_sizes.row});
            top += m_sizes.row;
        }
        const auto layout = layoutStory(section, width, m_sizes);
        const int first = int(m_lines.size());
        const qreal more = std::max(0.0, layout.width - width);
        overflow = m_isFollowing ? more : std::max(overflow, more); // who follows sees only the last one
        for (const auto& one : layout.blocks)
            m_shown.push_back({.block = one.block,
                .row = &section.rows[std::size_t(one.row)],
                .text = one.text,
                .box = one.box.translated(left, top),
                .line = first + one.row,
                .overflow = more});
        const lab::StoryRow* before = nullptr;
        for (const auto& row : section.rows) {
            const bool isNamed = !before || before->node != row.node || before->peer != row.peer;
            m_lines.push_back({.row = &row, .title = {}, .top = top, .height = m_sizes.row, .isNamed = isNamed});
            top += m_sizes.row;
            before = &row;
        }
    }
    updateBars(top, overflow);
    viewport()->update();
}

void StepStoryView::noteScrolling()
{
    m_isFollowing = verticalScrollBar()->sliderPosition() >= int(m_nowTop);
    m_scrolledAt = newest() ? newest()->block->event : 0;
}

/// Of the step that is told now.
const StepStoryView::Shown* StepStoryView::newest() const
{
    const Shown* out = nullptr;
    for (const auto& one : m_shown)
        if (one.box.top() >= m_nowTop && (!out || one.block->event > out->block->event))
            out = &one;
    return out;
}

/// Where the newest event is in sight. Who has scrolled stays there until something else happens.
int StepStoryView::followedTop() const
{
    const int now = std::max(verticalScrollBar()->value(), int(m_nowTop));
    const auto* one = newest();
    if (!one || one->block->event == m_scrolledAt)
        return now;
    const auto& line = m_lines[std::size_t(one->line)];
    const int least = int(std::ceil(line.top + line.height)) - viewport()->height();
    return std::max(least, std::min(now, int(line.top)));
}

/// The step that is told now begins at the upper storyEdge, however short it is.
void StepStoryView::updateBars(qreal height, qreal overflow)
{
    auto *down = verticalScrollBar(), *along = horizontalScrollBar();
    const bool isAtEnd = along->value() >= along->maximum();
    along->setPageStep(viewport()->width());
    along->setSingleStep(int(m_sizes.row));
    along->setRange(0, int(std::ceil(std::max(0.0, overflow))));
    if (isAtEnd)
        along->setValue(along->maximum());
    down->setPageStep(viewport()->height());
    down->setSingleStep(int(m_sizes.row));
    down->setRange(0, int(std::max(m_nowTop, height - viewport()->height())));
    if (m_isFollowing)
        down->setValue(followedTop());
}

QRectF StepStoryView::boxOf(const Shown& one) const
{
    const auto along = std::min(one.overflow, qreal(horizontalScrollBar()->value())); // what fits does not move
    return one.box.translated(-along, -verticalScrollBar()->value());
}

QRectF StepStoryView::nameOf(int line) const
{
    const auto& one = m_lines[std::size_t(line)];
    return {storyEdge, one.top - verticalScrollBar()->value(), namesWidth() - storyEdge - m_sizes.padding, one.height};
}

QSize StepStoryView::sizeHint() const { return {900, int(m_sizes.row * rowsWished)}; }

QSize StepStoryView::minimumSizeHint() const { return {240, int(m_sizes.row * 2)}; }

QString StepStoryView::spoken(const Shown& one) const
{
    const auto who = one.row->peer.empty()
        ? shownLine(one.row->node)
        : tr("link from %1 to %2").arg(shownLine(one.row->node), shownLine(one.row->peer));
    return QStringList{labTime(one.block->from, m_start), who, one.text}.join(QStringLiteral(", "));
}

void StepStoryView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const auto& colors = Theme::instance().colors();
    painter.fillRect(viewport()->rect(), colors.panel);
    painter.setRenderHint(QPainter::Antialiasing);
    const bool isEmpty = m_sections.empty() || m_sections.back().rows.empty();
    if (isEmpty && m_isFollowing) {
        painter.setPen(colors.muted);
        painter.setFont(Theme::font());
        const bool isOver = !m_sections.empty() && m_sections.back().isOver;
        painter.drawText(viewport()->rect(), Qt::AlignCenter,
            isOver ? tr("Nothing happened in this step") : tr("Nothing has happened in this step yet"));
        return;
    }
    for (const auto& line : m_lines)
        paintLine(painter, line);
    painter.setClipRect(QRectF(namesWidth() - 1, 0, viewport()->width() - namesWidth() + 1, viewport()->height()));
    painter.setFont(m_sizes.font);
    for (const auto& one : m_shown)
        paintBlock(painter, one);
}

void StepStoryView::paintLine(QPainter& painter, const Line& line) const
{
    const auto& colors = Theme::instance().colors();
    const qreal top = line.top - verticalScrollBar()->value();
    if (top > viewport()->height() || top + line.height < 0)
        return;
    painter.setPen(QPen(colors.hairline, 1));
    if (line.isNamed)
        painter.drawLine(QPointF(storyEdge, top + 0.5), QPointF(viewport()->width() - storyEdge, top + 0.5));
    painter.setFont(m_sizes.names);
    painter.setPen(line.row ? colors.text : colors.muted);
    const qreal wide = line.row ? namesWidth() - storyEdge - m_sizes.padding : viewport()->width() - 2 * storyEdge;
    const QRectF box(storyEdge, top, wide, line.height);
    const auto text = line.row ? rowName(*line.row) : line.title;
    const bool isTopmost = top > -line.height / 4 && top <= line.height * 3 / 4; // its node's first row is out of sight
    if (line.isNamed || isTopmost)
        painter.drawText(box, Qt::AlignVCenter | Qt::AlignLeft,
            QFontMetricsF(m_sizes.names).elidedText(text, Qt::ElideRight, box.width()));
}

void StepStoryView::paintBlock(QPainter& painter, const Shown& one) const
{
    const auto box = boxOf(one);
    if (!box.intersects(viewport()->rect()))
        return;
    const auto& theme = Theme::instance();
    const auto look = blockLook(*one.block);
    const auto color = theme.meaning(QLatin1String(look.meaning));
    const bool isFull = look.ground == BlockLook::Ground::Full, isLine = look.ground == BlockLook::Ground::Line;
    const auto ground = isFull ? color : isLine ? theme.colors().panel : theme.soft(color);
    const qreal round = m_sizes.block * 0.22;
    painter.setPen(isLine ? QPen(color, 1.2) : QPen(Qt::NoPen));
    painter.setBrush(ground);
    painter.drawRoundedRect(isLine ? box.adjusted(0.6, 0.6, -0.6, -0.6) : box, round, round);
    const auto onFull = Theme::contrast(Qt::white, color) > Theme::contrast(Qt::black, color) ? Qt::white : Qt::black;
    painter.setPen(isFull ? QColor(onFull) : theme.readable(color, ground));
    // What reaches into the view from the left says there what it is.
    const qreal left = std::max(namesWidth(), box.left()) + m_sizes.padding;
    const QRectF words(left, box.top(), std::max(0.0, box.right() - left), box.height());
    painter.drawText(words, Qt::AlignVCenter | Qt::AlignLeft,
        QFontMetricsF(m_sizes.font).elidedText(one.text, Qt::ElideRight, words.width()));
    if (one.block->event != m_chosen || !hasFocus())
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme.colors().accent, 2));
    painter.drawRoundedRect(box.adjusted(-2, -2, 2, 2), round + 2, round + 2);
}

const StepStoryView::Shown* StepStoryView::at(const QPointF& position) const
{
    const auto found = std::ranges::find_if(m_shown, [&](const Shown& one) { return boxOf(one).contains(position); });
    return found == m_shown.end() || position.x() < namesWidth() ? nullptr : &*found;
}

const StepStoryView::Shown* StepStoryView::chosen() const
{
    const auto found = std::ranges::find_if(m_shown, [&](const Shown& one) { return one.block->event == m_chosen; });
    return found == m_shown.end() ? nullptr : &*found;
}

void StepStoryView::choose(const Shown* one)
{
    if (!one)
        return;
    m_chosen = one->block->event;
    auto box = boxOf(*one);
    auto *down = verticalScrollBar(), *along = horizontalScrollBar();
    if (box.top() < 0 || box.bottom() > viewport()->height()) {
        const auto place = std::size_t(one - m_shown.data());
        const qreal least = one->box.top() >= m_nowTop ? m_nowTop : 0;
        down->setValue(int(std::max(least, one->box.top() - m_sizes.row)));
        noteScrolling();
        arrange(); // which makes all of them anew
        one = &m_shown[place];
        box = boxOf(*one);
    }
    if (box.left() < namesWidth())
        along->setValue(along->value() - int(namesWidth() - box.left()));
    else if (box.right() > viewport()->width())
        along->setValue(along->value() + int(box.right() - viewport()->width() + storyEdge));
    setAccessibleDescription(spoken(*one));
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
    viewport()->update();
}

/// The next one in its row; without a chosen one the last of all, which is the newest.
const StepStoryView::Shown* StepStoryView::beside(int by) const
{
    const auto* now = chosen();
    if (!now)
        return m_shown.empty() ? nullptr : &m_shown.back();
    const auto next = now - m_shown.data() + by;
    const bool isThere = next >= 0 && next < std::ptrdiff_t(m_shown.size());
    return isThere && m_shown[std::size_t(next)].line == now->line ? &m_shown[std::size_t(next)] : nullptr;
}

/// The nearest one in the next row that has any.
const StepStoryView::Shown* StepStoryView::across(int by) const
{
    const auto* now = chosen();
    if (!now)
        return beside(by);
    const Shown* nearest = nullptr;
    const auto distance = [&](const Shown& one) {
        return std::pair(std::abs(one.line - now->line), std::abs(one.box.left() - now->box.left()));
    };
    for (const auto& one : m_shown)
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
        return choose(m_shown.empty() ? nullptr : &m_shown.front());
    case Qt::Key_End:
        m_isFollowing = true;
        m_scrolledAt = 0;
        horizontalScrollBar()->setValue(horizontalScrollBar()->maximum());
        return arrange();
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (const auto* one = chosen())
            Q_EMIT eventWanted(one->block->event);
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
        const auto wanted = one->block->event;
        choose(one);
        Q_EMIT eventWanted(wanted);
        return;
    }
    for (int line = 0; line < int(m_lines.size()); ++line)
        if (const auto* row = m_lines[std::size_t(line)].row; row && nameOf(line).contains(event->position())) {
            Q_EMIT nodeChosen(QString::fromStdString(row->node));
            return;
        }
}

void StepStoryView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isName = event->position().x() < namesWidth();
    viewport()->setCursor(isName || at(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

bool StepStoryView::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto* one = at(help->pos());
    QToolTip::showText(help->globalPos(),
        one ? QStringLiteral("%1  %2").arg(labTime(one->block->from, m_start), shownLine(one->block->sentence))
            : QString(),
        viewport());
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
