#include "gui/teach/classroom/certificate_dialog.h"

#include "classroom/messages.h"
#include "gui/kit/widgets/form_dialog.h"
#include "gui/kit/widgets/text/missing_glyphs.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/report/glyph_warning.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

CertificateDialog::CertificateDialog(const Certificate& certificate, QWidget* parent)
    : QDialog(parent)
    , m_certificate(certificate)
    , m_name(new QLineEdit(certificate.name, this))
    , m_course(new QLineEdit(certificate.course.isEmpty() ? defaultCourseTitle() : certificate.course, this))
    , m_errorLabel(makePlainLabel({}, "error", this))
{
    constexpr int widthInChars = 38;
    setObjectName(QStringLiteral("myCertificate"));
    setWindowTitle(tr("Save my certificate"));
    auto* column = makeFormColumn(this, tr("Save my certificate"), widthInChars);
    m_name->setObjectName(QStringLiteral("certificateName"));
    m_course->setObjectName(QStringLiteral("certificateCourse"));
    for (auto* field : {m_name, m_course})
        field->setMaxLength(int(classroom::nameBytesMax));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("Your &name"), m_name);
    form->addRow(tr("&Course"), m_course);
    auto* description = makePlainLabel(
        tr("One page as PDF, with the exercises that you have completed and what you can do now. Exercises: %1")
            .arg(certificate.passedCount()),
        "muted", this);
    m_errorLabel->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    addDefaultButton(buttons, "saveCertificate", tr("&Save…"));
    column->addLayout(form);
    column->addWidget(makeMissingGlyphsNote(*m_name));
    column->addWidget(description);
    column->addWidget(m_errorLabel);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &CertificateDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

Certificate CertificateDialog::certificate() const
{
    auto certificate = m_certificate;
    certificate.name = m_name->text().simplified();
    certificate.course = m_course->text().simplified();
    return certificate;
}

void CertificateDialog::accept()
{
    if (!certificate().name.isEmpty())
        return confirmMissingGlyphs(this, {certificate()}, [this] { QDialog::accept(); });
    m_errorLabel->setText(tr("Enter your name. It stands on the certificate."));
    m_errorLabel->show();
    m_name->setFocus();
}

} // namespace halab::app
