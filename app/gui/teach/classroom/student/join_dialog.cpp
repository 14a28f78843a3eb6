#include "gui/teach/classroom/student/join_dialog.h"

#include "classroom/join_code.h"
#include "classroom/messages.h"
#include "gui/kit/widgets/form_dialog.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/missing_glyphs.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

JoinDialog::JoinDialog(const QString& address, const QString& name, QWidget* parent)
    : QDialog(parent)
    , m_addressEdit(new QLineEdit(address, this))
    , m_name(new QLineEdit(name, this))
    , m_errorLabel(makePlainLabel({}, "error", this))
{
    constexpr int widthInChars = 34;
    setObjectName(QStringLiteral("joinClass"));
    setWindowTitle(tr("Join a class"));
    auto* column = makeFormColumn(this, tr("Join a class"), widthInChars);
    m_addressEdit->setObjectName(QStringLiteral("classPlace"));
    m_addressEdit->setPlaceholderText(tr("code or address from your teacher"));
    m_name->setObjectName(QStringLiteral("classNameOfMine"));
    m_name->setMaxLength(int(classroom::nameBytesMax) / 2);
    m_name->setPlaceholderText(tr("the name that your teacher sees"));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("&Class"), m_addressEdit);
    form->addRow(tr("Your &name"), m_name);
    auto* privacyNote = makePlainLabel(
        tr("Your teacher sees this name, your step, your points and your answers, and can watch your lab. "
           "Nothing else on this machine is shared."),
        "muted", this);
    m_errorLabel->setObjectName(QStringLiteral("joinFault"));
    m_errorLabel->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    addDefaultButton(buttons, "joinNow", tr("&Join"));
    column->addLayout(form);
    column->addWidget(makeMissingGlyphsNote(*m_name));
    column->addWidget(privacyNote);
    column->addWidget(m_errorLabel);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &JoinDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    (m_addressEdit->text().isEmpty() ? m_addressEdit : m_name)->setFocus();
}

QString JoinDialog::name() const { return m_name->text().trimmed(); }

void JoinDialog::accept()
{
    const auto address = classroom::parseClassAddress(m_addressEdit->text().toStdString());
    const bool isTooLong = name().toStdString().size() > classroom::nameBytesMax; // the server would truncate it
    if (address && !name().isEmpty() && !isTooLong) {
        m_endpoint = *address;
        return QDialog::accept();
    }
    m_errorLabel->setText(!address ? sanitizeText(address.error().message)
            : isTooLong            ? tr("This name is too long for a class. Shorten it.")
                                   : tr("Enter your name, so that your teacher knows who you are."));
    m_errorLabel->show();
    (address ? m_name : m_addressEdit)->setFocus();
}

} // namespace halab::app
