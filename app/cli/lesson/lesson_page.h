#pragma once

// Lays out the texts of a lesson for a terminal. Every text is redacted, escaped and wrapped to the current width.

#include "redact/secret_set.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

class LessonPage {
public:
    /// Longer lines are hard to read, however wide the terminal is.
    static constexpr int columnsMax = 100;

    struct Output {
        std::function<int()> columns;
        std::function<void(const std::string& line)> writeLine; ///< The line may contain colour sequences.
        bool hasColour = false;
    };
    enum class Tone { Plain, Bold, Dim, Good, Bad, Warning };

    explicit LessonPage(Output output);

    void setSecrets(redact::SecretSet secrets) { m_secrets = std::move(secrets); }
    int columns() const;
    bool hasColour() const { return m_output.hasColour; }
    /// Returns the number of rows written so far.
    int rowCount() const { return m_rowCount; }

    /// Writes plain text, in which commands stand in backticks. `prefix` starts the first row, and the others are
    /// indented as far.
    void text(std::string_view text, Tone tone = Tone::Plain, const std::string& prefix = {});
    /// Writes a lab's Markdown: paragraphs, lists, emphasis and code.
    void markdown(std::string_view text, const std::string& prefix = {});
    /// Writes the response of a command line by line. Spacing is kept, and long lines are indented when they wrap.
    void response(std::string_view text);
    /// Writes `items` separated by commas, and breaks rows only between them.
    void list(const std::string& prefix, const std::vector<std::string>& items);
    /// Writes a shell command. Rows end with a backslash where it has to wrap, so that it can be copied.
    void shellCommand(std::string_view command);
    /// Writes `title` in bold and `note` at the right edge of its last row, or of a further one.
    void heading(std::string_view title, std::string_view note);
    /// Writes rows that are already escaped and fit the width.
    void rows(const std::vector<std::string>& rows);
    /// Writes an empty row, unless the last row was one.
    void gap();
    /// Returns what `write` prints, instead of showing it. It has no colours, and responses are not wrapped.
    std::string capture(const std::function<void()>& write);

private:
    std::string sanitize(std::string_view text) const;
    std::string colourOf(Tone tone) const;
    /// Colours the code spans of a sanitized line and, if `isMarkdown`, resolves its emphasis.
    std::string styleInline(const std::string& line, Tone tone, bool isMarkdown) const;
    void writeWrapped(const std::string& prefix, const std::string& styled, int hangingIndent = 0);
    void writeRow(std::string row);

    Output m_output;
    redact::SecretSet m_secrets;
    int m_rowCount = 0;
    bool m_endsWithGap = false;
};

} // namespace halab::app
