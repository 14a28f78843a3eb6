#include "gui/views/accessibility/glossary_view.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QTextEdit>
#include <QVBoxLayout>

namespace halab::app {

namespace {

QString asHtml(const Term& term)
{
    const auto english = term.english.isEmpty()
        ? QString()
        : QStringLiteral(" <span style=\"color:%1\">(%2)</span>")
              .arg(Theme::instance().colors().muted.name(), term.english.toHtmlEscaped());
    return QStringLiteral("<p style=\"margin:0 0 10px 0\"><b>%1</b>%2<br>%3</p>")
        .arg(term.name.toHtmlEscaped(), english, term.text.toHtmlEscaped());
}

} // namespace

GlossaryView::GlossaryView(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_field = new QLineEdit(this);
    m_field->setObjectName(QStringLiteral("glossaryField"));
    m_field->setPlaceholderText(tr("Search the glossary"));
    m_field->setAccessibleName(m_field->placeholderText());
    m_field->setClearButtonEnabled(true);
    m_page = new QTextEdit(this);
    m_page->setObjectName(QStringLiteral("glossaryPage"));
    m_page->setAccessibleName(tr("Glossary"));
    m_page->setReadOnly(true);
    m_page->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_page->setTabChangesFocus(true);
    m_page->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    column->addWidget(m_field);
    column->addWidget(m_page, 1);
    connect(m_field, &QLineEdit::textChanged, this, &GlossaryView::fill);
    searchFrom(*m_page);
    fill({});
}

void GlossaryView::fill(const QString& letters)
{
    QString html;
    for (const auto& term : Glossary::instance().search(letters))
        html += asHtml(term);
    if (html.isEmpty())
        html = tr("The glossary does not contain “%1”.").arg(letters.toHtmlEscaped());
    setOwnPage(*m_page->document(), html);
    // setting the text leaves the cursor at the end, and the view would scroll there
    m_page->moveCursor(QTextCursor::Start);
}

void GlossaryView::searchFrom(QWidget& reader) { reader.installEventFilter(this); }

bool GlossaryView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isLetter = !key->text().isEmpty() && key->text().front().isLetterOrNumber() &&
        !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    if (!isLetter)
        return QWidget::eventFilter(watched, event);
    m_field->setFocus(Qt::OtherFocusReason);
    m_field->end(false);
    m_field->insert(key->text());
    return true;
}

void showGlossary(QWidget* parent)
{
    const auto name = QStringLiteral("glossary");
    auto* dialog = parent->findChild<QDialog*>(name);
    if (!dialog) {
        dialog = new QDialog(parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setObjectName(name);
        dialog->setWindowTitle(GlossaryView::tr("Glossary"));
        auto* column = new QVBoxLayout(dialog);
        auto* glossary = new GlossaryView(dialog);
        auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
        // Enter in the search field must not close the dialog
        buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);
        QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::close);
        column->addWidget(glossary, 1);
        column->addWidget(buttons);
        dialog->resize(
            QSize(36, 44).scaled(parent->size() * 0.9, Qt::KeepAspectRatio).boundedTo(QSize(36, 44) * Theme::letter()));
        glossary->field()->setFocus();
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

} // namespace halab::app
