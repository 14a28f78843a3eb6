#pragma once

// Tests before a lesson whether students can reach this machine. The teacher opens a URL on a phone, and this widget
// confirms the request. If none arrives, it shows troubleshooting advice.

#include "host/world.h"

#include <QTimer>
#include <QWidget>

#include <memory>

class QPushButton;

namespace halab::classroom {
class ReachabilityTest;
}

namespace halab::app {

class WrapLabel;

class ReachCheck : public QWidget {
    Q_OBJECT

public:
    explicit ReachCheck(QWidget* parent = nullptr);
    ~ReachCheck() override;

    /// Sets the address at which the class will be hosted. If the address changes, stops any running reachability test.
    void setAddress(const SocketAddress& address);
    /// Stops testing whether other devices can reach this machine. Releases the test's port, so that the class server
    /// can use it.
    void stop();
    /// Sets how long the reachability test waits for a request from another device before it shows troubleshooting
    /// advice.
    void setAdviceDelay(int ms) { m_adviceTimer.setInterval(ms); }

private:
    void start();
    void onRequestReceived(const IpAddress& from, bool isOtherDevice);
    void showAdvice();
    void showStatus(const char* role, const QString& text);

    SocketAddress m_address;
    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<classroom::ReachabilityTest> m_test;
    QTimer m_adviceTimer;
    WrapLabel* m_statusLabel;
    QPushButton* m_button;
};

} // namespace halab::app
