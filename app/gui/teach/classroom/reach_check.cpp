#include "gui/teach/classroom/reach_check.h"

#include "classroom/reach_test.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

ReachCheck::ReachCheck(QWidget* parent)
    : QWidget(parent)
    , m_said(new WrapLabel(this))
    , m_button(new QPushButton(this))
{
    constexpr int patienceMs = 30'000;
    m_patience.setSingleShot(true);
    m_patience.setInterval(patienceMs);
    m_said->setObjectName(QStringLiteral("reachSaid"));
    m_said->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_button->setObjectName(QStringLiteral("testReach"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_said);
    column->addWidget(m_button, 0, Qt::AlignLeft);
    connect(m_button, &QPushButton::clicked, this, [this] { m_test ? stop() : start(); });
    connect(&m_patience, &QTimer::timeout, this, &ReachCheck::advise);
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
    m_patience.stop();
    m_test.reset();
    m_machine.reset();
    m_button->setText(tr("Test with a phone"));
    say("",
        tr("Two things often keep students out: a firewall on this machine, and guest networks, which separate their "
           "devices from each other. Test it before the lesson."));
}

void ReachCheck::start()
{
    m_machine = makeMachineHost();
    auto test = classroom::ReachTest::open(m_machine->host(), m_address, tr("It works").toStdString(),
        tr("This device can reach the class. You can close this page.").toStdString(),
        [this](const IpAddress& from, bool isOther) { arrived(from, isOther); });
    if (!test)
        return say("error", tr("The test cannot start: %1").arg(shownText(test.error().message)));
    m_test = std::move(*test);
    m_patience.start();
    m_button->setText(tr("Stop the test"));
    say("title",
        tr("Open http://%1 on a phone or another computer. Use the network that your students will use.")
            .arg(shownLine(m_test->address().toString())));
}

void ReachCheck::arrived(const IpAddress& from, bool isOther)
{
    if (!isOther)
        return say("title", tr("This machine reached itself. Now try it with another device."));
    m_patience.stop();
    say("ok",
        tr("It works: a device with the address %1 reached this machine. Your students can join.")
            .arg(shownLine(from.toString())));
}

/// The test keeps running, so that the teacher can fix the problem and try again.
void ReachCheck::advise()
{
    say("",
        tr("No other device has arrived yet. Check these things:\n"
           "1. The phone uses this network, not mobile data, and its browser has opened http://%1\n"
           "2. The firewall of this machine allows TCP port %2, for example after: sudo ufw allow %2/tcp\n"
           "3. This is no guest network. In a guest network, devices cannot reach each other. Use another network, or "
           "the hotspot of a phone.")
            .arg(shownLine(m_test->address().toString()))
            .arg(m_test->address().port));
}

void ReachCheck::say(const char* role, const QString& text)
{
    setLook(m_said, "role", QString::fromLatin1(role));
    m_said->setText(text);
}

} // namespace halab::app
