#include "gui/teach/classroom/seats/wall_view.h"

#include "classroom/join_code.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/qr_code.h"
#include "gui/kit/widgets/screens.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/plan/now_and_next.h"

#include <QKeyEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

// All sizes refer to a 1920 × 1080 projector, on which 36-pixel text is readable from the last row.
constexpr double wallWidth = 1920, wallHeight = 1080;
constexpr int smallFontPixels = 38, timeBarHeight = 14;

void setFontPixelSize(QWidget& label, QFont font, double pixels)
{
    font.setPixelSize(std::max(8, int(pixels)));
    label.setFont(font);
}

} // namespace

WallView::WallView(ClassHost& classHost, QWidget* parent)
    : QWidget(parent)
    , m_classHost(classHost)
    , m_course(new ElidedLabel(this))
    , m_clock(new QLabel(this))
    , m_titleCaption(new QLabel(this))
    , m_title(new WrapLabel(this))
    , m_endTimeLabel(new QLabel(this))
    , m_nextItemLabel(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("classWall"));
    setWindowTitle(tr("Join the class"));
    auto* column = new QVBoxLayout(this);
    column->setSizeConstraint(QLayout::SetNoConstraint); // the font sizes follow the screen size
    auto* header = new QHBoxLayout;
    header->addWidget(m_course, 1);
    header->addWidget(m_clock);
    column->addLayout(header);
    column->addStretch(2);
    for (auto* label : std::initializer_list<QLabel*>{m_titleCaption, m_title, m_endTimeLabel, m_nextItemLabel})
        column->addWidget(label);
    column->addStretch(3);
    column->addWidget(makeInvitation());
    m_clock->setObjectName(QStringLiteral("wallClock"));
    m_title->setObjectName(QStringLiteral("wallTitle"));
    m_endTimeLabel->setObjectName(QStringLiteral("wallUntil"));
    for (auto* label : std::initializer_list<QLabel*>{m_course, m_titleCaption, m_nextItemLabel})
        label->setProperty("role", "muted");
    connect(&classHost, &ClassHost::changed, this, &WallView::refresh);
    connect(&classHost, &ClassHost::planChanged, this, &WallView::refresh);
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        updateLayout();
        update();
    });
    refresh();
}

QFrame* WallView::makeInvitation()
{
    m_invitationCard = new QFrame(this);
    m_invitationCard->setProperty("card", "soft");
    m_joinHeading = new QLabel(tr("Join the class"), m_invitationCard);
    m_address = new QLabel(m_invitationCard);
    m_address->setObjectName(QStringLiteral("wallAddress"));
    m_joinInstructions = new WrapLabel(m_invitationCard);
    m_joinCode = new QLabel(m_invitationCard);
    m_joinCode->setObjectName(QStringLiteral("wallCode"));
    m_studentCountLabel = new QLabel(m_invitationCard);
    m_studentCountLabel->setObjectName(QStringLiteral("wallCount"));
    m_studentCountLabel->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_qrCode = new QrCodeView(m_invitationCard);
    auto* row = new QHBoxLayout(m_invitationCard);
    row->addWidget(m_qrCode);
    auto* left = new QVBoxLayout;
    left->addWidget(m_joinHeading);
    left->addWidget(m_address);
    left->addWidget(m_joinInstructions);
    auto* codeRow = new QHBoxLayout;
    codeRow->addWidget(m_joinCode);
    codeRow->addWidget(m_studentCountLabel, 1);
    left->addLayout(codeRow);
    left->setSpacing(0);
    row->addLayout(left, 1);
    return m_invitationCard;
}

void WallView::open(const QWidget& window)
{
    const auto* projectorScreen = otherScreen(window.screen());
    showFullScreenOn(*this, projectorScreen ? projectorScreen : window.screen());
    if (projectorScreen)
        return raise(); // leave the focus in the teacher's window
    raise();
    activateWindow();
    setFocus();
}

void WallView::refresh()
{
    if (!m_classHost.isOpen())
        return;
    const auto now = QDateTime::currentDateTime();
    const auto day = nowAndNext(m_classHost, now);
    const auto& seats = m_classHost.roster().seats();
    const auto address = m_classHost.address();
    m_course->setText(m_classHost.plan().course.isEmpty() ? tr("HA Lab") : sanitizeLine(m_classHost.plan().course));
    m_clock->setText(now.time().toString(QStringLiteral("HH:mm")));
    const auto* lab = m_classHost.lessons().info(m_classHost.roster().task().labId());
    // breaks and challenges need no caption, because their titles say what they are
    m_titleCaption->setText(day.isBreak || (lab && lab->isChallenge) ? QString() : tr("Exercise"));
    m_title->setText(day.title);
    m_endTimeLabel->setText(day.until);
    m_nextItemLabel->setText(day.next);
    m_address->setText(m_classHost.url());
    m_qrCode->setText(m_classHost.url());
    m_qrCode->setVisible(m_qrCode->hasCode());
    m_joinInstructions->setText(!m_classHost.servesWebApp()
            ? tr("To vote, open this address on your phone. In HA Lab, choose Class, Join a class…")
            : tr("Open this address in a browser, or enter the code in HA Lab."));
    const auto code = QString::fromStdString(classroom::joinCodeOf(address));
    m_joinCode->setText(code);
    m_joinCode->setVisible(!code.isEmpty());
    const auto studentCount = std::ranges::count_if(seats, [](const auto& entry) { return entry.second.isConnected; });
    m_studentCountLabel->setText(
        tr("Joined: %1").arg(std::size_t(studentCount) + m_classHost.roster().audience().phoneCount()));
    if (std::exchange(m_elapsedFraction, day.elapsedFraction) != day.elapsedFraction)
        update();
}

void WallView::updateLayout()
{
    const double unit = std::min(width() / wallWidth, height() / wallHeight);
    const auto scaled = [unit](int pixels) { return int(pixels * unit); };
    layout()->setContentsMargins(scaled(90), scaled(50), scaled(90), scaled(70));
    layout()->setSpacing(scaled(14));
    m_invitationCard->layout()->setContentsMargins(scaled(50), scaled(36), scaled(50), scaled(36));
    m_invitationCard->layout()->setSpacing(scaled(40));
    m_qrCode->setFixedSize(scaled(340), scaled(340));
    for (auto* label :
        std::initializer_list<QWidget*>{m_course, m_titleCaption, m_joinInstructions, m_studentCountLabel})
        setFontPixelSize(*label, Theme::font(), smallFontPixels * unit);
    setFontPixelSize(*m_clock, Theme::font(1, QFont::DemiBold), 92 * unit);
    setFontPixelSize(*m_title, Theme::font(1, QFont::Bold), 96 * unit);
    setFontPixelSize(*m_endTimeLabel, Theme::font(1, QFont::DemiBold), 60 * unit);
    setFontPixelSize(*m_nextItemLabel, Theme::font(), 44 * unit);
    setFontPixelSize(*m_joinHeading, Theme::font(1, QFont::DemiBold), 52 * unit);
    constexpr int defaultCodeLength = 9; // length of the join code with the default port
    setFontPixelSize(*m_address, Theme::font(1, QFont::DemiBold), 56 * unit);
    setFontPixelSize(*m_joinCode, Theme::mono(), (m_joinCode->text().size() > defaultCodeLength ? 76 : 96) * unit);
}

void WallView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

/// Draws the elapsed part of the planned time as a bar along the top edge.
void WallView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    const int barHeight = std::max(4, int(timeBarHeight * height() / wallHeight));
    painter.fillRect(0, 0, width(), barHeight, colors.accentSoft);
    painter.fillRect(
        0, 0, int(width() * m_elapsedFraction), barHeight, m_elapsedFraction >= 1 ? colors.pending : colors.accent);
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
        Q_EMIT themeToggleRequested();
    else
        QWidget::keyPressEvent(event);
}

} // namespace halab::app
