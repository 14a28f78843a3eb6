#pragma once

// Finds out before the lesson whether students will reach this machine: the teacher opens an address on a phone, and
// sees here that it has arrived. If it does not, this says what to look for.

#include "host/world.h"

#include <QTimer>
#include <QWidget>

#include <memory>

class QPushButton;

namespace halab::classroom {
class ReachTest;
}

namespace halab::app {

class WrapLabel;

class ReachCheck : public QWidget {
    Q_OBJECT

public:
    explicit ReachCheck(QWidget* parent = nullptr);
    ~ReachCheck() override;

    /// Where the class will be. Ends a check of another address.
    void setAddress(const SocketAddress& address);
    /// The address is free again, for the class itself.
    void stop();
    /// How long to wait for the other device before giving advice.
    void setPatience(int ms) { m_patience.setInterval(ms); }

private:
    void start();
    void arrived(const IpAddress& from, bool isOther);
    void advise();
    void say(const char* role, const QString& text);

    SocketAddress m_address;
    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<classroom::ReachTest> m_test;
    QTimer m_patience;
    WrapLabel* m_said;
    QPushButton* m_button;
};

} // namespace halab::app
