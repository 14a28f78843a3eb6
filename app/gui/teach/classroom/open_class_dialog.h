#pragma once

#include "host/network.h"

#include <QDialog>

class QComboBox;
class QPushButton;
class QSpinBox;

namespace halab::app {

class ReachCheck;
class WrapLabel;

/// Asks on which address a class is opened, and says who can reach it there. At first that is nobody but this machine.
/// Whether others really reach it can be tested (reach_check.h).
class OpenClassDialog : public QDialog {
    Q_OBJECT

public:
    OpenClassDialog(const QString& exercise, const QList<InterfaceAddress>& others, QWidget* parent = nullptr);

    SocketAddress address() const;
    void propose(const SocketAddress& address); ///< where students look for a class that goes on
    void showFault(const QString& why); ///< and stays open

Q_SIGNALS:
    void openWanted();

private:
    void tellWhoReaches();

    QList<IpAddress> m_addresses;
    QComboBox* m_address;
    QSpinBox* m_port;
    WrapLabel* m_reach;
    ReachCheck* m_check;
    WrapLabel* m_fault;
    QPushButton* m_open;
};

} // namespace halab::app
