#include "gui/learn/course/exercise_row.h"

#include "gui/kit/theme/shapes.h"
#include "gui/learn/course/measures.h"

#include <QFocusEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QTimer>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int titleLines = 2;
constexpr int tipAfterMs = 900;

QFont titleFont() { return Theme::font(1.0, QFont::Medium); }
QFont aboutFont() { return Theme::font(12.0 / 13); }
QFont rowStateFont() { return Theme::font(1.0, QFont::DemiBold); }

/// Shortens `text` until it fits on two lines.
QString fittedTitle(QString text, const QFontMetrics& metrics, int width)
{
    const auto height = [&] { return metrics.boundingRect(0, 0, width, 10'000, Qt::TextWordWrap, text).height(); };
    while (text.size() > 1 && height() > titleLines * metrics.lineSpacing()) {
        text.chop(std::max<qsizetype>(2, text.size() / 8));
        text += u'…';
    }
    return text;
}

QString toolTipOf(const LabInfo& lab, const QString& needs)
{
    if (!lab.error.isEmpty())
        return lab.error;
    QStringList lines;
    if (!lab.outcomes.isEmpty())
        lines << ExerciseRow::tr("You will learn to:");
    for (const auto& outcome : lab.outcomes)
        lines << QStringLiteral("  •  ") + outcome;
    if (!needs.isEmpty())
        lines << ExerciseRow::tr("Builds on: %1").arg(needs);
    return lines.join(u'\n');
}

} // namespace

ExerciseRow::ExerciseRow(const LabInfo& lab, const QString& needs, QWidget* parent)
    : QAbstractButton(parent)
    , m_lab(lab)
    , m_help(toolTipOf(lab, needs))
    , m_tip(new QTimer(this))
{
    setObjectName(QStringLiteral("lab:") + lab.id);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::ClickFocus);
    m_tip->setSingleShot(true);
    m_tip->setInterval(tipAfterMs);
    connect(m_tip, &QTimer::timeout, this, [this] {
        if (hasFocus())
            QToolTip::showText(mapToGlobal(QPoint(places(width()).title.left(), height())), toolTip(), this);
    });
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
    tell();
}

void ExerciseRow::setProgress(const LabProgress& progress, bool isNext)
{
    m_progress = progress;
    m_isNext = isNext;
    tell();
    updateGeometry(); // the status text affects the width of the title
    update();
}

void ExerciseRow::tell()
{
    QStringList parts{m_lab.mark(), m_lab.title};
    if (!m_lab.isExercise())
        parts << about();
    else if (m_progress.finished) {
        parts << tr("done") << tr("%1 of %2 points").arg(std::max(0, m_progress.score)).arg(LabInfo::pointsMax);
        if (!m_progress.isPassed(m_lab.passPoints))
            parts << tr("%1 points to pass").arg(m_lab.passPoints);
    } else {
        parts << levelName(m_lab.level) << tr("%n minutes", nullptr, m_lab.minutes);
        if (m_progress.score > 0)
            parts << tr("started") << tr("%1 of %2 points").arg(m_progress.score).arg(LabInfo::pointsMax);
    }
    if (m_isNext)
        parts << tr("next");
    setAccessibleName(parts.join(QStringLiteral(", ")));
    const auto goesOn = m_progress.isKept ? tr("Continues where you stopped: %1").arg(m_progress.step) : QString();
    setToolTip(m_help.isEmpty() || goesOn.isEmpty() ? goesOn + m_help : goesOn + QStringLiteral("\n\n") + m_help);
    setAccessibleDescription(toolTip());
}

QString ExerciseRow::about() const
{
    constexpr int lettersMax = 160;
    if (m_lab.isCluster)
        return tr("A cluster without steps");
    if (!m_lab.error.isEmpty() && !m_lab.isOfCourse()) { // show the details to the lab's author
        const auto first = m_lab.error.section(u'\n', 0, 0).remove(m_lab.folder + u'/');
        return first.size() > lettersMax ? first.left(lettersMax) + u'…' : first;
    }
    return m_lab.error.isEmpty() ? tr("%1 · %2 min").arg(levelName(m_lab.level)).arg(m_lab.minutes)
                                 : tr("Its file has an error. Open the exercise to see where.");
}

QString ExerciseRow::state() const
{
    if (m_progress.finished && !m_progress.isPassed(m_lab.passPoints))
        return tr("%1 of %2 to pass").arg(std::max(0, m_progress.score)).arg(m_lab.passPoints);
    if (m_progress.finished || m_progress.score > 0)
        return tr("%1 points").arg(std::max(0, m_progress.score));
    return m_isNext ? tr("next") : QString();
}

ExerciseRow::Places ExerciseRow::places(int width) const
{
    const int edge = atTextSize(9), ring = atTextSize(23), top = atTextSize(6);
    const int left = edge + ring + atTextSize(11);
    const QString state = this->state();
    const int stateWidth = state.isEmpty() ? 0 : QFontMetrics(rowStateFont()).horizontalAdvance(state) + atTextSize(10);
    const int textWidth = std::max(atTextSize(60), width - left - edge - stateWidth);
    const QFontMetrics titleMetrics(titleFont()), aboutMetrics(aboutFont());
    const QString title = fittedTitle(m_lab.title, titleMetrics, textWidth);
    const int titleHeight = titleMetrics.boundingRect(0, 0, textWidth, 10'000, Qt::TextWordWrap, title).height();
    const int aboutHeight = aboutMetrics.boundingRect(0, 0, textWidth, 10'000, Qt::TextWordWrap, about()).height();
    Places out;
    out.title = {left, top, textWidth, titleHeight};
    out.about = {left, out.title.bottom() + 1, textWidth, aboutHeight};
    const int height = std::max(atTextSize(48), out.about.bottom() + 1 + top);
    const int spare = (height - (out.about.bottom() + 1 + top)) / 2;
    out.title.translate(0, spare);
    out.about.translate(0, spare);
    out.number = {edge, (height - ring) / 2, ring, ring};
    out.state = {width - edge - stateWidth, 0, stateWidth, height};
    return out;
}

QSize ExerciseRow::sizeHint() const { return {atTextSize(180), places(width()).state.height()}; }

void ExerciseRow::resizeEvent(QResizeEvent* event)
{
    if (event->oldSize().width() != width() || height() != sizeHint().height())
        updateGeometry();
}

void ExerciseRow::paintNumber(QPainter& painter, const QRectF& ring) const
{
    const auto& colors = Theme::instance().colors();
    if (m_progress.finished) { // a check mark, on a filled circle if passed
        const bool isPassed = m_progress.isPassed(m_lab.passPoints);
        painter.setPen(isPassed ? QPen(Qt::NoPen) : QPen(colors.accentText, 1.3));
        painter.setBrush(isPassed ? colors.ok : colors.panel);
        painter.drawEllipse(isPassed ? ring : ring.adjusted(1, 1, -1, -1));
        const qreal inset = ring.width() * 0.24;
        drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset), Symbol::Check,
            isPassed ? colors.panel : colors.accentText);
        return;
    }
    const bool isMarked = m_isNext || m_progress.score > 0;
    painter.setPen(QPen(isMarked ? colors.accentText : colors.hairline, m_isNext ? 2 : 1.3));
    painter.setBrush(colors.panel);
    const qreal corner = m_lab.isChallenge ? 45 : 100; // percent: a square with round corners, or a circle
    painter.drawRoundedRect(ring.adjusted(1, 1, -1, -1), corner, corner, Qt::RelativeSize);
    painter.setPen(isMarked ? colors.accentText : colors.muted);
    painter.setFont(Theme::font(11.0 / 13, QFont::DemiBold));
    painter.drawText(ring, Qt::AlignCenter, m_lab.mark());
}

void ExerciseRow::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto at = places(width());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal radius = atTextSize(9);
    if (m_isNext || underMouse()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_isNext ? colors.accentSoft : colors.window);
        painter.drawRoundedRect(rect(), radius, radius);
    }
    if (hasFocus()) {
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), radius, radius);
    }
    paintNumber(painter, at.number);
    painter.setPen(colors.text);
    painter.setFont(titleFont());
    painter.drawText(at.title, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap,
        fittedTitle(m_lab.title, QFontMetrics(titleFont()), at.title.width()));
    painter.setPen(m_lab.error.isEmpty() ? colors.muted : colors.alert);
    painter.setFont(aboutFont());
    painter.drawText(at.about, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, about());
    painter.setPen(m_progress.isPassed(m_lab.passPoints) ? theme.readable(colors.ok, colors.panel) : colors.accentText);
    painter.setFont(rowStateFont());
    painter.drawText(at.state, Qt::AlignRight | Qt::AlignVCenter, state());
}

void ExerciseRow::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        click();
        return;
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_Left:
    case Qt::Key_Right:
        event->ignore(); // CourseList handles the arrow keys
        return;
    default:
        QAbstractButton::keyPressEvent(event);
    }
}

void ExerciseRow::focusInEvent(QFocusEvent* event)
{
    QAbstractButton::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        m_tip->start();
    Q_EMIT focused();
}

bool ExerciseRow::event(QEvent* event)
{
    if (event->type() == QEvent::HoverEnter || event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        update();
    return QAbstractButton::event(event);
}

} // namespace halab::app
