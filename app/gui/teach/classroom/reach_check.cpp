#include "gui/teach/classroom/reach_check.h"

#include "classroom/reach_test.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

ReachCheck::ReachCheck(QWidget* parent)
    : QWidget(parent)
    , m_statusLabel(makeSelectableLabel({}, this))
    , m_button(new QPushButton(this))
{
    constexpr int adviceDelayMs = 30'000;
    m_adviceTimer.setSingleShot(true);
    m_adviceTimer.setInterval(adviceDelayMs);
    m_statusLabel->setObjectName(QStringLiteral("reachSaid"));
    m_button->setObjectName(QStringLiteral("testReach"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_statusLabel);
    column->addWidget(m_button, 0, Qt::AlignLeft);
    connect(m_button, &QPushButton::clicked, this, [this] { m_test ? stop() : start(); });
    connect(&m_adviceTimer, &QTimer::timeout, this, &ReachCheck::showAdvice);
    stop();
}

ReachCheck::~ReachCheck() = default;

void ReachCheck::setAddress(const SocketAddress& address)
{
    if (std::exchange(m_address, address) != address)
        stop();
}

void ReachCheck::stop()
{
    m_adviceTimer.stop();
    m_test.reset();
    m_machine.reset();
    m_button->setText(tr("Test with a phone"));
    showStatus("",
        tr("Two things often keep students out: a firewall on this machine, and guest networks, which separate their "
           "devices from each other. Test it before the lesson."));
}

void ReachCheck::start()
{
    m_machine = makeMachineHost();
    auto test = classroom::ReachabilityTest::open(m_machine->host(), m_address, tr("It works").toStdString(),
        tr("This device can reach the class. You can close this page.").toStdString(),
        [this](const IpAddress& from, bool isOtherDevice) { onRequestReceived(from, isOtherDevice); });
    if (!test)
        return showStatus("error", tr("The test cannot start: %1").arg(sanitizeText(test.error().message)));
    m_test = std::move(*test);
    m_adviceTimer.start();
    m_button->setText(tr("Stop the test"));
    showStatus("title",
        tr("Open http://%1 on a phone or another computer. Use the network that your students will use.")
            .arg(sanitizeLine(m_test->address().toString())));
}

void ReachCheck::onRequestReceived(const IpAddress& from, bool isOtherDevice)
{
    if (!isOtherDevice)
        return showStatus("title", tr("This machine reached itself. Now try it with another device."));
    m_adviceTimer.stop();
    showStatus("ok",
        tr("It works: a device with the address %1 reached this machine. Your students can join.")
            .arg(sanitizeLine(from.toString())));
}

/// Shows troubleshooting advice when no other device has connected. The reachability test keeps running, so that the
/// teacher can fix the problem and try again.
void ReachCheck::showAdvice()
{
    showStatus("",
        tr("No other device has arrived yet. Check these things:\n"
           "1. The phone uses this network, not mobile data, and its browser has opened http://%1\n"
           "2. The firewall of this machine allows TCP port %2, for example after: sudo ufw allow %2/tcp\n"
           "3. This is no guest network. In a guest network, devices cannot reach each other. Use another network, or "
           "the hotspot of a phone.")
            .arg(sanitizeLine(m_test->address().toString()))
            .arg(m_test->address().port));
}

void ReachCheck::showStatus(const char* role, const QString& text)
{
    setLook(m_statusLabel, "role", QString::fromLatin1(role));
    m_statusLabel->setText(text);
}

} // namespace halab::app
