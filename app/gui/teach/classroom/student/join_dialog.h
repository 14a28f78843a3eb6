#pragma once

#include "host/address.h"

#include <QDialog>

class QLineEdit;

namespace halab::app {

class WrapLabel;

/// Asks a student for the class's code or address, and for their name.
class JoinDialog : public QDialog {
    Q_OBJECT

public:
    explicit JoinDialog(const QString& address, const QString& name = {}, QWidget* parent = nullptr);

    /// Returns the class's address. Valid once the dialog has been accepted.
    const Endpoint& endpoint() const { return m_endpoint; }
    QString name() const;
    void accept() override; ///< Closes the dialog only if the address and the name are valid.

private:
    QLineEdit* m_addressEdit;
    QLineEdit* m_name;
    WrapLabel* m_errorLabel;
    Endpoint m_endpoint;
};

} // namespace halab::app
