#pragma once

#include "gui/learn/report/certificate.h"

#include <QDialog>

class QLineEdit;

namespace halab::app {

class WrapLabel;

/// What stands on a student's own certificate: name and course can be corrected, the rest is what was done.
class CertificateDialog : public QDialog {
    Q_OBJECT

public:
    explicit CertificateDialog(const Certificate& certificate, QWidget* parent = nullptr);

    Certificate certificate() const;
    void accept() override; ///< only with a name; asks before it would be printed as boxes

private:
    Certificate m_certificate;
    QLineEdit* m_name;
    QLineEdit* m_course;
    WrapLabel* m_fault;
};

} // namespace halab::app
