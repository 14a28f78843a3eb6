#pragma once

#include "host/network.h"

#include <QDialog>

class QComboBox;
class QPushButton;
class QSpinBox;

namespace halab::app {

class ReachCheck;
class WrapLabel;

/// Asks the teacher for the address on which to host a class, and explains who can connect to it. The default is
/// loopback only. A ReachCheck lets the teacher test the access from another machine.
class OpenClassDialog : public QDialog {
    Q_OBJECT

public:
    OpenClassDialog(const QString& exercise, const QList<InterfaceAddress>& interfaces, QWidget* parent = nullptr);

    SocketAddress address() const;
    void preselect(const SocketAddress& address); ///< Preselects `address`, at which students expect a resumed class.
    void showError(const QString& message); ///< Shows an error and keeps the dialog open.

Q_SIGNALS:
    void openRequested();

private:
    void updateAccessNotice();

    QList<IpAddress> m_addresses;
    QComboBox* m_address;
    QSpinBox* m_port;
    WrapLabel* m_accessNotice;
    ReachCheck* m_check;
    WrapLabel* m_errorLabel;
    QPushButton* m_open;
};

} // namespace halab::app
