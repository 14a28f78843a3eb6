#include "gui/operate/sharing/paste_dialog.h"

#include "common/link_file.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "share/link_text.h"

#include <QClipboard>
#include <QDialog>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// The translation context for this file.
struct PasteText {
    Q_DECLARE_TR_FUNCTIONS(PasteText)
};

} // namespace

void askForLink(QWidget* window, const std::function<void(const QString& text)>& onLink)
{
    auto* dialog = new QDialog(window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("pasteLink"));
    dialog->setWindowTitle(PasteText::tr("Open a link"));
    auto* messageLabel =
        makePlainLabel(PasteText::tr("Paste a link of HA Lab. Line breaks in it do no harm."), "", dialog);
    messageLabel->setObjectName(QStringLiteral("pasteSays"));
    auto* field = new QPlainTextEdit(dialog);
    field->setProperty("kind", "field");
    field->setAccessibleName(PasteText::tr("Link"));
    field->setTabChangesFocus(true);
    if (const auto copied = QGuiApplication::clipboard()->text(); share::containsLink(copied.toStdString()))
        field->setPlainText(copied);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    auto* file = buttons->addButton(PasteText::tr("Choose a &file…"), QDialogButtonBox::ActionRole);
    auto* open = buttons->addButton(PasteText::tr("&Open"), QDialogButtonBox::AcceptRole);
    open->setObjectName(QStringLiteral("open"));
    setLook(open, "kind", QStringLiteral("primary"));
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(messageLabel);
    column->addWidget(field, 1);
    column->addWidget(buttons);
    const auto submit = [=](const std::string& text) {
        if (const auto link = share::decodeLink(text); !link) {
            setLook(messageLabel, "role", QStringLiteral("error"));
            return messageLabel->setText(sanitizeLine(link.error().message));
        }
        dialog->accept();
        onLink(QString::fromStdString(text));
    };
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(open, &QPushButton::clicked, dialog, [=] { submit(field->toPlainText().toStdString()); });
    QObject::connect(file, &QPushButton::clicked, dialog, [=] {
        chooseFile(dialog,
            {.title = PasteText::tr("Open a link"), .filters = PasteText::tr("Links (*.halablink);;All files (*)")},
            [submit](const QString& path) { submit(readLinkFile(path.toStdString()).value_or("")); });
    });
    dialog->resize((QSize(38, 15) * Theme::letter()).boundedTo(window->size()));
    dialog->open();
}

} // namespace halab::app
