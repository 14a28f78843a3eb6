#pragma once

#include "gui/learn/report/certificate.h"

#include <QDialog>

class QLineEdit;

namespace halab::app {

class WrapLabel;

/// Lets a student edit the name and course on their certificate before saving it. The results cannot be edited.
class CertificateDialog : public QDialog {
    Q_OBJECT

public:
    explicit CertificateDialog(const Certificate& certificate, QWidget* parent = nullptr);

    Certificate certificate() const;
    void accept() override; ///< Requires a name, and asks for confirmation if the font lacks some of the characters.

private:
    Certificate m_certificate;
    QLineEdit* m_name;
    QLineEdit* m_course;
    WrapLabel* m_errorLabel;
};

} // namespace halab::app
