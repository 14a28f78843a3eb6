#pragma once

// The JSON messages that teacher and students exchange over HTTP. They carry only what the teacher's window shows:
// progress, points and answers. The parsers limit all sizes, and texts are always treated as plain text.

#include "base/result.h"
#include "classroom/ballot.h"
#include "classroom/lab_preview.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::classroom {

inline constexpr std::uint16_t defaultClassPort = 7410;
/// The base URL path of the classroom API. The web app sends a GET request here to detect whether its server hosts a
/// class. Students' clients POST to its subpaths.
inline constexpr char classPath[] = "/class/1";
inline constexpr char joinPath[] = "/class/1/join", reportPath[] = "/class/1/report", leavePath[] = "/class/1/leave";
inline constexpr char labPath[] = "/class/1/lab", votePath[] = "/class/1/vote";

// Size limits that both sides enforce.
inline constexpr std::size_t bodyBytesMax = 48 * 1024, voteBytesMax = 1024;
inline constexpr std::size_t nameBytesMax = 80, idBytesMax = 80, answerBytesMax = 160, textBytesMax = 1000;
inline constexpr std::size_t answersMax = 40, commandsMax = 20, courseBytesMax = 160;
/// The maximum size of a packed lab that students download. The lab is transferred in chunks of bodyBytesMax.
inline constexpr std::size_t labBytesMax = 1024 * 1024;
inline constexpr int stepsMax = 100, pointsMax = 1000;
/// How long a student's client waits for the class server's response. After this time, the request is retried.
inline constexpr std::chrono::seconds responseTimeout{5};

/// A student's latest answer to one question.
struct StudentAnswer {
    std::string value = {};
    bool isRight = false;
    int wrongAttempts = 0;
    std::string correctedValue = {}; ///< The first answer, if `value` has replaced it.
    /// The points that the question's check has earned, and those for a right first answer. Each wrong one halves them.
    /// Both are 0 for other kinds of scoring.
    int points = 0, fullPoints = 0;

    const std::string& firstValue() const { return correctedValue.empty() ? value : correctedValue; }

    bool operator==(const StudentAnswer&) const = default;
};

/// A student's progress in the open exercise.
struct StudentProgress {
    std::string lab = {}; ///< lab ID; empty if no lab is open
    /// The 0-based index of the current exercise step. It is -1 while the lab starts, and stepCount once the exercise
    /// is finished.
    int step = -1;
    int stepCount = 0;
    int points = 0;
    int checksPassed = 0; ///< Number of passed checks, summed over all steps.
    int hintsTaken = 0;
    /// True if the student can only wait. Either a check needs time to pass, or the lab is acting on its own, for
    /// example to solve or replay steps.
    bool isWaiting = false;
    /// The student's answers, by question ID.
    std::map<std::string, StudentAnswer> answers = {};
    std::string failedCheck = {}; ///< The title of a check of the current step that reports a mistake, if any.
    /// The number of passed steps from `step` on. It is above 0 while the student still reads a finished step.
    int stepsAhead = 0;

    int stepsDone() const { return step < 0 ? 0 : step + stepsAhead; }
    bool isDone() const { return stepCount > 0 && step >= stepCount; }
    /// Returns true if this is less progress than `other` in the same exercise. Compares completion, then the step,
    /// then the points.
    bool isBehind(const StudentProgress& other) const;
    bool operator==(const StudentProgress&) const = default;
};

/// The exercise that the class works on, and the step at which it starts.
struct ClassTask {
    /// The lab's ID, and the name of its timing preset, such as "workshop" or "classroom".
    std::string lab = {}, timing = {};
    int step = 0;
    std::string course = {}; ///< the teacher's name for the course, shown on the student's certificate
    std::string labDigest = {}; ///< SHA-256 of the lab that students can download; empty if none is offered
    std::size_t labSizeBytes = 0;
    /// True if the assigned lab is the teacher's own and not part of the course. A student's local lab with the same ID
    /// then counts as a different lab.
    bool isTeachersOwnLab = false;
    /// The number of the incident that everybody gets, or 0. `lab` then is the nameWithIncident().
    std::uint64_t incident = 0;

    /// Returns the name under which a class keeps the results of one incident, or `lab` itself for 0.
    static std::string nameWithIncident(const std::string& lab, std::uint64_t incident);
    /// Returns `lab` without the number of the incident.
    std::string labId() const;

    bool operator==(const ClassTask&) const = default;
};

/// A message or instruction from the teacher to a student.
struct TeacherCommand {
    enum class Kind {
        Hint, ///< Shows the teacher's hint to a single student.
        Explanation, ///< A text that explains the correct answer to a question. It is sent to all students.
        OpenTask, ///< opens an exercise, possibly at a later step
    };

    std::uint64_t number = 0; ///< increasing sequence number, so that each command runs once
    Kind kind = Kind::Hint;
    std::string text = {};
    ClassTask task = {};

    bool operator==(const TeacherCommand&) const = default;
};

struct JoinRequest {
    std::string name;
    std::string ticket = {}; ///< The token from an earlier JoinResponse, to rejoin as the same student. May be empty.
    /// A random ID of the student's window, constant while it is in the class. Repeated requests with the same ID add
    /// only one student.
    std::string clientId = {};
};

struct JoinResponse {
    std::string ticket; ///< A secret token that authenticates all further requests of this student.
    int seat = 0;
    ClassTask task = {};
};

/// Why a student has not opened the exercise of the class.
enum class TaskBlocker { None, LabMissing, Downloading, LoadFailed, AwaitingConfirmation };

/// The periodic status message from a student to the teacher.
struct StudentReport {
    std::string ticket;
    /// The number of the last teacher command that the student received. It acknowledges all commands up to this
    /// number.
    std::uint64_t lastCommandNumber = 0;
    StudentProgress progress = {};
    std::optional<LabPreview> labPreview = {}; ///< set only while the teacher is watching this lab
    /// The random ID of the student's window, as sent in the JoinRequest.
    std::string clientId = {};
    TaskBlocker taskBlocker = TaskBlocker::None;
    std::optional<Vote> vote = {};
};

/// A student's request to download part of the lab that the teacher assigned, starting at byte `offset`. The response
/// body is the raw bytes.
struct LabChunkRequest {
    std::string ticket, labDigest;
    std::size_t offset = 0;
};

struct ReportResponse {
    std::vector<TeacherCommand> commands;
    /// True while the teacher has frozen this student's lab.
    bool isFrozen = false;
    bool isWatched = false; ///< the teacher is watching, so the next reports must include a LabPreview
    Ballot ballot = {}; ///< empty unless the presentation shows a question
};

void writeJson(json::Writer& out, const StudentProgress& progress);
void writeJson(json::Writer& out, const ClassTask& task);
StudentProgress parseProgress(const json::Value& value);
ClassTask parseTask(const json::Value& value);

std::string toJson(const JoinRequest& request);
std::string toJson(const JoinResponse& response);
std::string toJson(const StudentReport& report);
std::string toJson(const ReportResponse& reply);
std::string toJson(const LabChunkRequest& request);

// These parsers return user-facing errors. They truncate long texts, drop excess elements and clamp numbers.
Result<JoinRequest> parseJoinRequest(std::string_view json);
Result<JoinResponse> parseJoinResponse(std::string_view json);
Result<StudentReport> parseStudentReport(std::string_view json);
Result<ReportResponse> parseReportResponse(std::string_view json);
Result<LabChunkRequest> parseLabChunkRequest(std::string_view json);

/// Returns the number in `value`, limited to the given range, or `fallback` if `value` is not a number.
int clampedIntOf(const json::Value& value, int minimum, int maximum, int fallback);
/// Truncates `text` to at most `bytesMax` bytes at a UTF-8 character boundary, replaces control characters with spaces,
/// and trims it.
std::string truncateToLine(std::string_view text, std::size_t bytesMax);
/// Truncates `text` to at most `bytesMax` bytes at a UTF-8 character boundary, and trims it. Keeps line breaks, but
/// replaces other control characters with spaces.
std::string truncateMultiline(std::string_view text, std::size_t bytesMax);

} // namespace halab::classroom
