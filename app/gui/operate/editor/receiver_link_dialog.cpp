#include "gui/operate/editor/receiver_link_dialog.h"

#include "alertmanager/config/matcher_parser.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

class ReceiverLinkDialog : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(ReceiverLinkDialog)

public:
    ReceiverLinkDialog(QWidget* parent, const QString& receiver)
        : QDialog(parent)
        , m_all(new QRadioButton(tr("All alerts"), this))
        , m_some(new QRadioButton(tr("Only alerts with these labels"), this))
        , m_labels(new QLineEdit(this))
        , m_note(new WrapLabel(this))
    {
        constexpr int labelsLengthMax = 1000, widthMin = 380;
        setObjectName(QStringLiteral("receiverLink"));
        setWindowTitle(tr("Link a receiver"));
        setAttribute(Qt::WA_DeleteOnClose);
        setMinimumWidth(widthMin);
        auto* question = new WrapLabel(this);
        question->setText(tr("Which alerts does %1 get?").arg(sanitizeLine(receiver)));
        question->setProperty("role", "title");
        m_all->setChecked(true);
        m_labels->setAccessibleName(m_some->text());
        m_labels->setPlaceholderText(QStringLiteral("severity=\"page\""));
        m_labels->setMaxLength(labelsLengthMax);
        m_note->setProperty("role", "muted");
        auto* buttons = new QDialogButtonBox(this);
        m_link = buttons->addButton(tr("Add the link"), QDialogButtonBox::AcceptRole);
        m_link->setObjectName(QStringLiteral("addLink"));
        m_link->setProperty("kind", "primary");
        buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
        auto* column = new QVBoxLayout(this);
        for (auto* widget : std::initializer_list<QWidget*>{question, m_all, m_some, m_labels, m_note, buttons})
            column->addWidget(widget);
        connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        connect(m_some, &QRadioButton::toggled, this, [this] { validate(); });
        connect(m_labels, &QLineEdit::textChanged, this, [this] {
            m_some->setChecked(true);
            validate();
        });
        validate();
    }

    std::string matchers() const
    {
        return m_all->isChecked() ? std::string() : m_labels->text().trimmed().toStdString();
    }

private:
    void validate()
    {
        const auto parsed = alertmanager::parseMatchers(matchers());
        const bool isValid = m_all->isChecked() || (parsed && !parsed->empty());
        m_link->setEnabled(isValid);
        m_note->setText(isValid ? tr("Other receivers keep the alerts that they get now.")
                                : tr(R"(Write labels like this: severity="page", team="db")"));
    }

    QRadioButton *m_all, *m_some;
    QLineEdit* m_labels;
    WrapLabel* m_note;
    QPushButton* m_link = nullptr;
};

} // namespace

void askForReceiverAlerts(QWidget* parent, const QString& receiver, const std::function<void(const std::string&)>& done)
{
    auto* dialog = new ReceiverLinkDialog(parent, receiver);
    QObject::connect(dialog, &QDialog::accepted, dialog, [dialog, done] { done(dialog->matchers()); });
    dialog->open();
}

} // namespace halab::app
