#include "gui/teach/classroom/wall_view.h"

#include "classroom/code.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/screens.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/now_and_next.h"

#include <QKeyEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

// All sizes refer to a 1920 × 1080 projector, on which 36-pixel text is readable from the last row.
constexpr double wallWidth = 1920, wallHeight = 1080;
constexpr int smallLetters = 38, timeHeight = 14;

void setWallLetters(QWidget& label, QFont font, double pixels)
{
    font.setPixelSize(std::max(8, int(pixels)));
    label.setFont(font);
}

} // namespace

WallView::WallView(ClassDesk& desk, QWidget* parent)
    : QWidget(parent)
    , m_desk(desk)
    , m_course(new ElidedLabel(this))
    , m_clock(new QLabel(this))
    , m_lead(new QLabel(this))
    , m_title(new WrapLabel(this))
    , m_until(new QLabel(this))
    , m_next(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("classWall"));
    setWindowTitle(tr("Join the class"));
    auto* column = new QVBoxLayout(this);
    column->setSizeConstraint(QLayout::SetNoConstraint); // the font sizes follow the screen size
    auto* head = new QHBoxLayout;
    head->addWidget(m_course, 1);
    head->addWidget(m_clock);
    column->addLayout(head);
    column->addStretch(2);
    for (auto* label : std::initializer_list<QLabel*>{m_lead, m_title, m_until, m_next})
        column->addWidget(label);
    column->addStretch(3);
    column->addWidget(makeInvitation());
    m_clock->setObjectName(QStringLiteral("wallClock"));
    m_title->setObjectName(QStringLiteral("wallTitle"));
    m_until->setObjectName(QStringLiteral("wallUntil"));
    for (auto* label : std::initializer_list<QLabel*>{m_course, m_lead, m_next})
        label->setProperty("role", "muted");
    connect(&desk, &ClassDesk::changed, this, &WallView::refresh);
    connect(&desk, &ClassDesk::planChanged, this, &WallView::refresh);
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        arrange();
        update();
    });
    refresh();
}

QFrame* WallView::makeInvitation()
{
    m_card = new QFrame(this);
    m_card->setProperty("card", "soft");
    m_join = new QLabel(tr("Join the class"), m_card);
    m_address = new QLabel(m_card);
    m_address->setObjectName(QStringLiteral("wallAddress"));
    m_how = new WrapLabel(m_card);
    m_code = new QLabel(m_card);
    m_code->setObjectName(QStringLiteral("wallCode"));
    m_code->setAlignment(Qt::AlignRight);
    m_count = new QLabel(m_card);
    m_count->setObjectName(QStringLiteral("wallCount"));
    m_count->setAlignment(Qt::AlignRight);
    auto* row = new QHBoxLayout(m_card);
    auto* left = new QVBoxLayout;
    left->addWidget(m_join);
    left->addWidget(m_address);
    left->addWidget(m_how);
    left->addStretch(1);
    auto* right = new QVBoxLayout;
    right->addWidget(m_code);
    right->addWidget(m_count);
    row->addLayout(left, 1);
    row->addLayout(right);
    return m_card;
}

void WallView::open(const QWidget& window)
{
    const auto* other = otherScreen(window.screen());
    fillScreen(*this, other ? other : window.screen());
    if (other)
        return raise(); // leave the focus in the teacher's window
    raise();
    activateWindow();
    setFocus();
}

void WallView::refresh()
{
    if (!m_desk.isOpen())
        return;
    const auto now = QDateTime::currentDateTime();
    const auto day = nowAndNext(m_desk, now);
    const auto& seats = m_desk.roster().seats();
    const auto address = m_desk.address();
    m_course->setText(m_desk.plan().course.isEmpty() ? tr("HA Lab") : shownLine(m_desk.plan().course));
    m_clock->setText(now.time().toString(QStringLiteral("HH:mm")));
    const auto* lab = m_desk.lessons().info(m_desk.roster().task().lab);
    // their titles already say what they are
    m_lead->setText(day.isBreak || (lab && lab->isChallenge) ? QString() : tr("Exercise"));
    m_title->setText(day.title);
    m_until->setText(day.until);
    m_next->setText(day.next);
    m_address->setText(m_desk.url().isEmpty() ? shownLine(address.toString()) : m_desk.url());
    m_how->setText(m_desk.url().isEmpty() ? tr("In HA Lab, choose Class, Join a class…")
                                          : tr("Open this address in a browser, or enter the code in HA Lab."));
    const auto code = QString::fromStdString(classroom::codeOf(address));
    m_code->setText(code);
    m_code->setVisible(!code.isEmpty());
    m_count->setText(
        tr("Joined: %1").arg(std::ranges::count_if(seats, [](const auto& entry) { return entry.second.isHere; })));
    if (std::exchange(m_share, day.share) != day.share)
        update();
}

void WallView::arrange()
{
    const double unit = std::min(width() / wallWidth, height() / wallHeight);
    const auto sized = [unit](int dots) { return int(dots * unit); };
    layout()->setContentsMargins(sized(90), sized(50), sized(90), sized(70));
    layout()->setSpacing(sized(14));
    m_card->layout()->setContentsMargins(sized(50), sized(36), sized(50), sized(36));
    m_card->layout()->setSpacing(sized(40));
    for (auto* label : std::initializer_list<QWidget*>{m_course, m_lead, m_how, m_count})
        setWallLetters(*label, Theme::font(), smallLetters * unit);
    setWallLetters(*m_clock, Theme::font(1, QFont::DemiBold), 92 * unit);
    setWallLetters(*m_title, Theme::font(1, QFont::Bold), 96 * unit);
    setWallLetters(*m_until, Theme::font(1, QFont::DemiBold), 60 * unit);
    setWallLetters(*m_next, Theme::font(), 44 * unit);
    setWallLetters(*m_join, Theme::font(1, QFont::DemiBold), 52 * unit);
    constexpr int usualCode = 9; // length of the join code with the default port
    setWallLetters(*m_address, Theme::font(1, QFont::DemiBold), 56 * unit);
    setWallLetters(*m_code, Theme::mono(), (m_code->text().size() > usualCode ? 76 : 116) * unit);
}

void WallView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

/// Draws the elapsed part of the planned time as a bar along the top edge.
void WallView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    const int high = std::max(4, int(timeHeight * height() / wallHeight));
    painter.fillRect(0, 0, width(), high, colors.accentSoft);
    painter.fillRect(0, 0, int(width() * m_share), high, m_share >= 1 ? colors.pending : colors.accent);
}

void WallView::closeEvent(QCloseEvent* event)
{
    QWidget::closeEvent(event);
    Q_EMIT closed();
}

void WallView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape || event->key() == Qt::Key_F5)
        close();
    else if (event->key() == Qt::Key_T)
        Q_EMIT themeWanted();
    else
        QWidget::keyPressEvent(event);
}

} // namespace halab::app
