#pragma once

// The field for an expression: colours, brackets, errors underlined where they are, and completion. It is as high as its
// text needs. Enter evaluates, Shift+Enter begins a line; Up on the first line asks for what was evaluated before.

#include "gui/inspector/expression/completion_context.h"
#include "gui/inspector/expression/completions.h"
#include "gui/inspector/expression/expression_fault.h"
#include "gui/inspector/expression/completing_editor.h"

#include <QTimer>

#include <functional>
#include <optional>

namespace halab::app {

class ExpressionEditor : public CompletingEditor {
    Q_OBJECT

public:
    explicit ExpressionEditor(QWidget* parent = nullptr);

    QString text() const { return toPlainText(); }
    /// The whole text as one step of undo, the cursor behind it.
    void replaceText(const QString& text);
    /// Checks the text now, instead of a moment after the last key.
    void check();
    const std::optional<ExpressionFault>& fault() const { return m_fault; }

    /// Whose PromQL is written.
    void setSemantics(const promql::Semantics& semantics);

    /// What is known of the node for completion; asked at each key.
    void setNames(std::function<KnownNames(const CompletionContext&)> names) { m_names = std::move(names); }
    /// More has become known: what is offered is made again.
    void namesArrived();

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {40, sizeHint().height()}; }

    /// Longer texts are cut: no expression is.
    static constexpr int textMax = 20'000;
    static constexpr int linesMax = 6; ///< more are scrolled to

Q_SIGNALS:
    void evaluateWanted();
    void cancelWanted();               ///< Esc where nothing is offered
    void historyWanted(int direction); ///< −1: older, 1: newer
    void faultChanged();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;
    void offerCompletions() override;
    void insertCompletion(const Completion& chosen) override;
    bool enterAcceptsCompletion(const QKeyEvent& event) const override;

private:
    bool keyForBrackets(QKeyEvent* event);
    bool keyForHistory(QKeyEvent* event);
    void markText();
    void textEdited();
    int lineCount() const;
    void fit();
    void applyTheme();

    std::function<KnownNames(const CompletionContext&)> m_names;
    promql::Semantics m_semantics = promql::Semantics::newest(); ///< until the node has said its own
    std::optional<ExpressionFault> m_fault;
    QTimer m_checkSoon;
    CompletionContext m_context; ///< of what is offered
    bool m_typing = false;
    QString m_checked; ///< the text that the fault, or none, is of
};

} // namespace halab::app
