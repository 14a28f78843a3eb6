#include "gui/teach/classroom/join_dialog.h"

#include "classroom/code.h"
#include "classroom/messages.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/missing_letters.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

JoinDialog::JoinDialog(const QString& place, const QString& name, QWidget* parent)
    : QDialog(parent)
    , m_place(new QLineEdit(place, this))
    , m_name(new QLineEdit(name, this))
    , m_fault(new WrapLabel(this))
{
    constexpr int margin = 22, letters = 34;
    setObjectName(QStringLiteral("joinClass"));
    setWindowTitle(tr("Join a class"));
    setMinimumWidth(letters * Theme::letter());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(margin, 18, margin, 16);
    column->setSpacing(12);
    auto* title = new WrapLabel(this);
    title->setFont(Theme::font(1.2, QFont::DemiBold));
    title->setText(tr("Join a class"));
    m_place->setObjectName(QStringLiteral("classPlace"));
    m_place->setPlaceholderText(tr("code or address from your teacher"));
    m_name->setObjectName(QStringLiteral("classNameOfMine"));
    m_name->setMaxLength(int(classroom::nameBytesMax) / 2);
    m_name->setPlaceholderText(tr("the name that your teacher sees"));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(14);
    form->addRow(tr("&Class"), m_place);
    form->addRow(tr("Your &name"), m_name);
    auto* about = new WrapLabel(this);
    about->setProperty("role", "muted");
    about->setText(tr("Your teacher sees this name, your step, your points and your answers, and can watch your lab. "
                      "Nothing else on this machine is shared."));
    m_fault->setProperty("role", "error");
    m_fault->setObjectName(QStringLiteral("joinFault"));
    m_fault->hide();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* join = buttons->addButton(tr("&Join"), QDialogButtonBox::AcceptRole);
    join->setObjectName(QStringLiteral("joinNow"));
    setLook(join, "kind", QStringLiteral("primary"));
    join->setDefault(true);
    column->addWidget(title);
    column->addLayout(form);
    column->addWidget(noteOnMissingLetters(*m_name));
    column->addWidget(about);
    column->addWidget(m_fault);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &JoinDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    (m_place->text().isEmpty() ? m_place : m_name)->setFocus();
}

QString JoinDialog::name() const { return m_name->text().trimmed(); }

void JoinDialog::accept()
{
    const auto place = classroom::placeOf(m_place->text().toStdString());
    const bool isLong = name().toStdString().size() > classroom::nameBytesMax; // the server would truncate it
    if (place && !name().isEmpty() && !isLong) {
        m_where = *place;
        return QDialog::accept();
    }
    m_fault->setText(!place ? shownText(place.error().message)
            : isLong        ? tr("This name is too long for a class. Shorten it.")
                            : tr("Enter your name, so that your teacher knows who you are."));
    m_fault->show();
    (place ? m_name : m_place)->setFocus();
}

} // namespace halab::app
