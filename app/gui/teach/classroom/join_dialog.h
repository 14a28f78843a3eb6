#pragma once

#include "host/address.h"

#include <QDialog>

class QLineEdit;

namespace halab::app {

class WrapLabel;

/// Where the class is, and what one is called there.
class JoinDialog : public QDialog {
    Q_OBJECT

public:
    explicit JoinDialog(const QString& place, const QString& name = {}, QWidget* parent = nullptr);

    const Endpoint& place() const { return m_where; }
    QString name() const;
    void accept() override; ///< only with a place and a name

private:
    QLineEdit* m_place;
    QLineEdit* m_name;
    WrapLabel* m_fault;
    Endpoint m_where;
};

} // namespace halab::app
