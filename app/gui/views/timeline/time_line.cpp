#include "gui/views/timeline/time_line.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/playhead.h"
#include "gui/views/timeline/time_bar.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QToolButton>

namespace halab::app {

namespace {

/// Width threshold for the compact layout: in characters for the short button labels, and in font heights for moving
/// the buttons to the front.
constexpr int longNameFrom = 60;

QToolButton* markButton(QWidget* parent, const char* name, const QString& text)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setAccessibleName(text);
    button->setToolTip(text);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

} // namespace

TimeLine::TimeLine(Playhead& playhead, QWidget* parent)
    : QWidget(parent)
    , m_playhead(playhead)
{
    setObjectName(QStringLiteral("timeLine"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 0, 14, 0);
    row->setSpacing(6);
    m_previous = markButton(this, "previousMark", tr("Previous important event"));
    m_next = markButton(this, "nextMark", tr("Next important event"));
    m_bar = new TimeBar(playhead, this);
    m_now = new QLabel(this);
    m_now->setFont(Theme::mono(0.95));
    m_now->setToolTip(tr("Current lab time"));
    m_goOn = new QPushButton(this);
    m_goOn->setObjectName(QStringLiteral("goOnFromHere"));
    m_goOn->setAccessibleName(tr("Go on from here"));
    m_live = new QPushButton(this);
    m_live->setObjectName(QStringLiteral("backToLive"));
    m_live->setProperty("kind", "primary");
    m_live->setAccessibleName(tr("Back to live"));
    m_live->setToolTip(tr("Back to live (Alt+End)"));
    row->addWidget(m_previous);
    row->addWidget(m_next);
    row->addSpacing(4);
    row->addWidget(m_bar, 1);
    row->addWidget(m_now);
    row->addSpacing(4);
    row->addWidget(m_goOn);
    row->addWidget(m_live);
    connect(m_previous, &QToolButton::clicked, this, [this] { m_bar->step(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { m_bar->step(1); });
    connect(m_live, &QPushButton::clicked, &playhead, &Playhead::goLive);
    connect(m_goOn, &QPushButton::clicked, this, &TimeLine::goOnWanted);
    connect(new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_G), this), &QShortcut::activated, this, [this] {
        if (!m_goOn->isHidden())
            Q_EMIT goOnWanted();
    });
    setChangeable(false);
    connect(
        new QShortcut(QKeySequence(Qt::ALT | Qt::Key_End), this), &QShortcut::activated, &playhead, &Playhead::goLive);
    connect(&playhead, &Playhead::moved, this, &TimeLine::refresh);
    connect(&playhead, &Playhead::runChanged, this, &TimeLine::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &TimeLine::applyTheme);
    applyTheme();
    refresh();
}

void TimeLine::add(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        if (const auto mark = runMarkOf(event))
            m_bar->add(*mark);
    m_bar->update();
}

void TimeLine::showGuide(const lab::GuideView& guide)
{
    if (guide.steps.size() == m_stepsKnown)
        return;
    m_stepsKnown = guide.steps.size();
    QMap<QString, QString> titles;
    int number = 0;
    for (const auto& step : guide.steps)
        titles[shownLine(step.id)] = QStringLiteral("%1 %2").arg(++number).arg(shownLine(step.title));
    m_bar->setSteps(titles);
}

void TimeLine::clear()
{
    m_stepsKnown = 0;
    m_bar->clear();
}

void TimeLine::resizeEvent(QResizeEvent*)
{
    // An inspector may cover the right end of a narrow timeline, so move the buttons to the left to keep them visible.
    auto* row = static_cast<QHBoxLayout*>(layout());
    const bool isShort = width() < longNameFrom * Theme::letter();
    if (isShort != (row->indexOf(m_live) == 0)) {
        row->removeWidget(m_goOn);
        row->removeWidget(m_live);
        row->insertWidget(isShort ? 0 : row->count(), m_live);
        row->insertWidget(isShort ? 1 : row->count() - 1, m_goOn);
    }
    const bool isLong = width() > QFontMetrics(Theme::font()).averageCharWidth() * longNameFrom;
    m_live->setText(isLong ? tr("Back to live") : tr("Live"));
    m_goOn->setText(isLong ? tr("Go on from here") : tr("Go on"));
}

void TimeLine::setChangeable(bool changeable)
{
    setLook(m_goOn, "look", changeable ? QString() : QStringLiteral("unavailable"));
    m_goOn->setToolTip(changeable
            ? tr("Go back to this moment and do something else. Both runs are kept (Ctrl+G)")
            : tr("You can change the past only in a simulated lab. Click to run this lab simulated (Ctrl+G)"));
    m_goOn->setAccessibleDescription(m_goOn->toolTip());
}

void TimeLine::offerGoOn(bool offers)
{
    m_offersGoOn = offers;
    setChangeable(offers);
    m_goOn->setToolTip(
        tr("Run the lab from this moment and do something else. The recording does not change (Ctrl+G)"));
    m_goOn->setAccessibleDescription(m_goOn->toolTip());
    refresh();
}

void TimeLine::refuseGoOn()
{
    m_refusesGoOn = true;
    refresh();
}

void TimeLine::refresh()
{
    const bool isLive = m_playhead.isLive();
    m_now->setText(isZero(m_playhead.end()) ? QString() : labTime(m_playhead.end(), m_playhead.start()));
    if (isLive && (m_live->hasFocus() || m_goOn->hasFocus() || m_next->hasFocus()))
        m_bar->setFocus(Qt::OtherFocusReason); // before the button is hidden, or Qt would move the focus arbitrarily
    m_live->setVisible(!isLive && !m_playhead.isOver());
    m_goOn->setVisible(!isLive && !m_refusesGoOn && (!m_playhead.isOver() || m_offersGoOn));
    m_next->setEnabled(!isLive && m_playhead.moment() < m_playhead.end());
    m_previous->setEnabled(!isZero(m_playhead.end()));
}

void TimeLine::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_previous->setIcon(symbolIcon(Symbol::Previous, colors.text));
    m_next->setIcon(symbolIcon(Symbol::Next, colors.text));
    m_live->setIcon(symbolIcon(Symbol::Live, colors.onAccent));
    m_now->setStyleSheet(QStringLiteral("color:%1; font-weight:600;").arg(colors.ok.name()));
}

} // namespace halab::app
