#include "gui/views/accessibility/glossary_view.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/markup.h"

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

QString asHtml(const GlossaryTerm& term)
{
    const auto english = term.englishName.isEmpty()
        ? QString()
        : QStringLiteral(" <span style=\"color:%1\">(%2)</span>")
              .arg(Theme::instance().colors().muted.name(), term.englishName.toHtmlEscaped());
    return QStringLiteral("<p style=\"margin:0 0 10px 0\"><b>%1</b>%2<br>%3</p>")
        .arg(term.name.toHtmlEscaped(), english, term.text.toHtmlEscaped());
}

} // namespace

GlossaryView::GlossaryView(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_searchField = new QLineEdit(this);
    m_searchField->setObjectName(QStringLiteral("glossaryField"));
    m_searchField->setPlaceholderText(tr("Search the glossary"));
    m_searchField->setAccessibleName(m_searchField->placeholderText());
    m_searchField->setClearButtonEnabled(true);
    m_results = new QTextEdit(this);
    m_results->setObjectName(QStringLiteral("glossaryPage"));
    m_results->setAccessibleName(tr("Glossary"));
    m_results->setReadOnly(true);
    m_results->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_results->setTabChangesFocus(true);
    m_results->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    column->addWidget(m_searchField);
    column->addWidget(m_results, 1);
    connect(m_searchField, &QLineEdit::textChanged, this, &GlossaryView::showMatches);
    redirectTypingFrom(*m_results);
    showMatches({});
}

void GlossaryView::showMatches(const QString& query)
{
    QString html;
    for (const auto& term : Glossary::instance().search(query))
        html += asHtml(term);
    if (html.isEmpty())
        html = tr("The glossary does not contain “%1”.").arg(query.toHtmlEscaped());
    setTrustedHtml(*m_results->document(), html);
    // setting the text leaves the cursor at the end, and the view would scroll there
    m_results->moveCursor(QTextCursor::Start);
}

void GlossaryView::redirectTypingFrom(QWidget& widget) { widget.installEventFilter(this); }

bool GlossaryView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isAlphanumeric = !key->text().isEmpty() && key->text().front().isLetterOrNumber() &&
        !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    if (!isAlphanumeric)
        return QWidget::eventFilter(watched, event);
    m_searchField->setFocus(Qt::OtherFocusReason);
    m_searchField->end(false);
    m_searchField->insert(key->text());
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
        glossary->searchField()->setFocus();
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

} // namespace halab::app
